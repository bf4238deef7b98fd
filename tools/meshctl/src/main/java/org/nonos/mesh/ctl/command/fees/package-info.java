/** Commands that show fees and prices. */
@NullMarked
package org.nonos.mesh.ctl.command.fees;

import org.jspecify.annotations.NullMarked;
