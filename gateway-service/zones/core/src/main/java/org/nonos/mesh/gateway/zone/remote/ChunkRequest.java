package org.nonos.mesh.gateway.zone.remote;

import org.nonos.mesh.gateway.zone.message.ChunkId;

/** One caller's wish for a chunk. The number tells apart callers that want the same chunk. */
record ChunkRequest(long number, ChunkId id) {}
