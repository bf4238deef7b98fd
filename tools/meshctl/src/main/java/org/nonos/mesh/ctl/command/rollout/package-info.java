/** These commands let a publisher see and change the releases of her labels. */
@NullMarked
package org.nonos.mesh.ctl.command.rollout;

import org.jspecify.annotations.NullMarked;
