/**
 * Trust as a deterministic protocol: what this node has seen of others, what others sign about each other, and the
 * scores that follow.
 */
@NullMarked
package org.nonos.mesh.trust;

import org.jspecify.annotations.NullMarked;
