/** Looks up a capsule's holders, and fetches its shards over several circuits. */
@NullMarked
package org.nonos.mesh.state.fetch;

import org.jspecify.annotations.NullMarked;
