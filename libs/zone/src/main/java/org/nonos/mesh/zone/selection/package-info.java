/** Decides which files of a folder are left out, for the command and the page alike. Needs JGit, an optional dependency. */
@NullMarked
package org.nonos.mesh.zone.selection;

import org.jspecify.annotations.NullMarked;
