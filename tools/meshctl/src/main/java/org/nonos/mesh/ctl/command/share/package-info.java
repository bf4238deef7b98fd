/** Commands that share and get private files: links, names, zones and mirrors. */
@NullMarked
package org.nonos.mesh.ctl.command.share;

import org.jspecify.annotations.NullMarked;
