/** Converts the state layer's store as earlier releases have written it. */
@NullMarked
package org.nonos.mesh.state.service.migration;

import org.jspecify.annotations.NullMarked;
