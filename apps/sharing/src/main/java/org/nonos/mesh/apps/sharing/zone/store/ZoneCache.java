package org.nonos.mesh.apps.sharing.zone.store;

import java.util.Collection;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * One zone's part of a cache. Any head can list any pack, so in a common cache an author would see, by the chunks that are not
 * requested, what its reader has read elsewhere.
 */
public record ZoneCache(ChunkCache all, Bytes32 zone) implements ChunkCache {
    @Override
    public Optional<PackChunk> get(ChunkId id) {
        return all.get(scoped(id));
    }

    @Override
    public boolean contains(ChunkId id) {
        return all.contains(scoped(id));
    }

    @Override
    public void put(ChunkId id, PackChunk chunk, Collection<Bytes32> inUse) {
        all.put(scoped(id), chunk, inUse.stream().map(this::scoped).toList());
    }

    @Override
    public void remove(Collection<Bytes32> packs) {
        all.remove(packs.stream().map(this::scoped).toList());
    }

    @Override
    public long capacityBytes() {
        return all.capacityBytes();
    }

    private ChunkId scoped(ChunkId id) {
        return new ChunkId(scoped(id.pack()), id.index());
    }

    private Bytes32 scoped(Bytes32 pack) {
        return Hashes.domain("zone-cached-pack", zone.toArray(), pack.toArray());
    }
}
