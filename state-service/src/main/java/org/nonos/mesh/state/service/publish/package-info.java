/** Turns bytes into a capsule: coding, writing, signing and proving, in that order. */
@NullMarked
package org.nonos.mesh.state.service.publish;

import org.jspecify.annotations.NullMarked;
