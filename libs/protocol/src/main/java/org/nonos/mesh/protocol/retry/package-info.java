/** This package computes the pauses between retries. */
@NullMarked
package org.nonos.mesh.protocol.retry;

import org.jspecify.annotations.NullMarked;
