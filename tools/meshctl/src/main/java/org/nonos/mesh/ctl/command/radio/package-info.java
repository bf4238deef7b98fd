/** Commands that send and receive without a network. */
@NullMarked
package org.nonos.mesh.ctl.command.radio;

import org.jspecify.annotations.NullMarked;
