/** Commands that start, inspect, configure and back up a node. */
@NullMarked
package org.nonos.mesh.ctl.command.node;

import org.jspecify.annotations.NullMarked;
