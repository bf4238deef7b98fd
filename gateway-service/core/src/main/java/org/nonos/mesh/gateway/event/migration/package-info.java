/** Reads the operator events of earlier releases. */
@NullMarked
package org.nonos.mesh.gateway.event.migration;

import org.jspecify.annotations.NullMarked;
