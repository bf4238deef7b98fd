/** Notices changes of files, and decides when they have settled. */
@NullMarked
package org.nonos.mesh.ctl.watch;

import org.jspecify.annotations.NullMarked;
