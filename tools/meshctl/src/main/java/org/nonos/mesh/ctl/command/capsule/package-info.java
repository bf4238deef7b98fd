/** Commands that publish, fetch and run public capsules. */
@NullMarked
package org.nonos.mesh.ctl.command.capsule;

import org.jspecify.annotations.NullMarked;
