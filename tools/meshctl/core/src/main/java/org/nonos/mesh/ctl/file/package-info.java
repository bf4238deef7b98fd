/** Files that people name on the command line: what is read, what is written, and what stands in the way. */
@NullMarked
package org.nonos.mesh.ctl.file;

import org.jspecify.annotations.NullMarked;
