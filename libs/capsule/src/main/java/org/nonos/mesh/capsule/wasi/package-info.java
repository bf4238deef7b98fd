/** All that a module sees of the world: WASI preview 1 over values in memory. */
@NullMarked
package org.nonos.mesh.capsule.wasi;

import org.jspecify.annotations.NullMarked;
