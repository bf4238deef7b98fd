package org.nonos.mesh.apps.sharing.zone.remote;

import org.nonos.mesh.apps.sharing.zone.message.ChunkId;

/** One caller's wish for a chunk. The number tells apart callers that want the same chunk. */
record ChunkRequest(long number, ChunkId id) {}
