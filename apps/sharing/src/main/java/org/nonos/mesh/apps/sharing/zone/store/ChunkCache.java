package org.nonos.mesh.apps.sharing.zone.store;

import java.util.Collection;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Verified chunks that this node has read. It is never served to others, and may lose anything. Thread-safe. */
public interface ChunkCache {

    Optional<PackChunk> get(ChunkId id);

    boolean contains(ChunkId id);

    /** @param inUse packs that are not evicted for it: a zone larger than the cache would otherwise never hit */
    void put(ChunkId id, PackChunk chunk, Collection<Bytes32> inUse);

    void remove(Collection<Bytes32> packs);

    long capacityBytes();
}
