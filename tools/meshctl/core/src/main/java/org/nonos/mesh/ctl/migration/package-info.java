/** Converts the files that the command of an earlier release has left in a data folder. */
@NullMarked
package org.nonos.mesh.ctl.migration;

import org.jspecify.annotations.NullMarked;
