/** Tar archives, in which files enter and leave a node. */
@NullMarked
package org.nonos.mesh.gateway.zone.archive;

import org.jspecify.annotations.NullMarked;
