/** Tar archives, in which files enter and leave a node. */
@NullMarked
package org.nonos.mesh.apps.sharing.zone.archive;

import org.jspecify.annotations.NullMarked;
