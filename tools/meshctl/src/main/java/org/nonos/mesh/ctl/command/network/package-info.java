/** Commands that join a mesh and show its peers, trust, circuits and state. */
@NullMarked
package org.nonos.mesh.ctl.command.network;

import org.jspecify.annotations.NullMarked;
