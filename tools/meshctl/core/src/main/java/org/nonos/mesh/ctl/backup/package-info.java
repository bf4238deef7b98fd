/** Writes a data folder to one file, and restores it so that no old key or follow takes effect by itself. */
@NullMarked
package org.nonos.mesh.ctl.backup;

import org.jspecify.annotations.NullMarked;
