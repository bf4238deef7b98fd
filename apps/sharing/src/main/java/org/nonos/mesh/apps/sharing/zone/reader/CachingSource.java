package org.nonos.mesh.apps.sharing.zone.reader;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.remote.ReadAhead;
import org.nonos.mesh.apps.sharing.zone.store.ChunkCache;
import org.nonos.mesh.apps.sharing.zone.store.DenyList;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.PackSource;
import org.nonos.mesh.zone.ZoneHead;

/**
 * The chunks for one download: from the node's own packs, from the cache, or fetched ahead.
 *
 * @param cachesContent otherwise only the index is added to the cache, which is what was not announced
 */
record CachingSource(
        ZoneHead head,
        PackStore own,
        ChunkCache cache,
        DenyList denied,
        ReadAhead ahead,
        Bytes32 zone,
        boolean cachesContent)
        implements PackSource, AutoCloseable {

    @Override
    public byte[] chunk(Bytes32 pack, int index) {
        return load(new ChunkId(pack, index)).content();
    }

    private PackChunk load(ChunkId id) {
        denied.requireAllowed(zone);
        Optional<PackChunk> local =
                ahead.isRequested(id) ? Optional.empty() : own.read(zone, id).or(() -> cache.get(id));
        return local.orElseGet(() -> {
            boolean cached = cachesContent || !ahead.isRequested(id);
            PackChunk fetched = ahead.take(id);
            denied.requireAllowed(zone);
            if (cached) {
                cache.put(id, fetched, head.packs());
            }
            return fetched;
        });
    }

    @Override
    public boolean prefetch(Bytes32 pack, int index) {
        ChunkId id = new ChunkId(pack, index);
        return own.has(zone, pack) || cache.contains(id) || ahead.request(id);
    }

    /** Fetches cached chunks too, since the gaps would show what was read before. */
    void fetchAll() {
        Map<Bytes32, Integer> chunks = head.packs().stream().collect(Collectors.toMap(pack -> pack, ahead::chunksOf));
        if (chunks.values().stream()
                        .mapToLong(count -> (long) count * PackChunk.BYTES)
                        .sum()
                > cache.capacityBytes()) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.NO_ROOM,
                    "The zone is larger than this node's cache; get all of it, or raise mesh.gateway.zones.cache-bytes.");
        }
        head.packs()
                .forEach(pack -> ahead.takeRange(
                        pack, 0, chunks.getOrDefault(pack, 0), (id, chunk) -> cache.put(id, chunk, head.packs())));
    }

    @Override
    public void close() {
        ahead.close();
    }
}
