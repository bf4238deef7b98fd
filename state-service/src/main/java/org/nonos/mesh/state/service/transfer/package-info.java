/** Moves shards and records between streams and the disk, off the core's thread. */
@NullMarked
package org.nonos.mesh.state.service.transfer;

import org.jspecify.annotations.NullMarked;
