package org.nonos.mesh.apps.sharing.zone.store;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The chunks that were used last, in memory. */
public final class MemoryChunkCache implements ChunkCache {
    private final int maxChunks;
    private final Map<ChunkId, PackChunk> chunks;

    public MemoryChunkCache(int maxChunks) {
        this.maxChunks = maxChunks;
        this.chunks = new BoundedMap<>(maxChunks);
    }

    @Override
    public synchronized Optional<PackChunk> get(ChunkId id) {
        return Optional.ofNullable(chunks.get(id));
    }

    @Override
    public boolean contains(ChunkId id) {
        return get(id).isPresent();
    }

    @Override
    public synchronized void put(ChunkId id, PackChunk chunk, Collection<Bytes32> inUse) {
        chunks.put(id, chunk);
    }

    @Override
    public synchronized void remove(Collection<Bytes32> packs) {
        chunks.keySet().removeIf(id -> packs.contains(id.pack()));
    }

    @Override
    public long capacityBytes() {
        return (long) maxChunks * PackChunk.BYTES;
    }
}
