/** The wall clock of the current step, and this node's proof cycles with their anchors. */
@NullMarked
package org.nonos.mesh.state.time;

import org.jspecify.annotations.NullMarked;
