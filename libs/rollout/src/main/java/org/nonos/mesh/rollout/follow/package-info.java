/** The rules that the node and the command share when they follow a zone: names, delays, and the pauses between lookups. */
@NullMarked
package org.nonos.mesh.rollout.follow;

import org.jspecify.annotations.NullMarked;
