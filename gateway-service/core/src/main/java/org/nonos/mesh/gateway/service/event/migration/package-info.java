/** Converts the operator events of earlier releases. */
@NullMarked
package org.nonos.mesh.gateway.service.event.migration;

import org.jspecify.annotations.NullMarked;
