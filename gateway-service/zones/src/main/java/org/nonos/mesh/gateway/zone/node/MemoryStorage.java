package org.nonos.mesh.gateway.zone.node;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import org.nonos.mesh.gateway.zone.message.ChunkId;
import org.nonos.mesh.gateway.zone.message.PackChunk;
import org.nonos.mesh.gateway.zone.store.ChunkCache;
import org.nonos.mesh.gateway.zone.store.PackStore;
import org.nonos.mesh.gateway.zone.store.RowFormat;
import org.nonos.mesh.gateway.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Tables and packs of one chunk each, in memory, for simulations. */
public final class MemoryStorage implements RowTable.Source, PackStore {
    private final Map<Bytes32, Map<Bytes32, PackChunk>> packs = new ConcurrentHashMap<>();

    private final Map<String, RowTable<?>> tables = new ConcurrentHashMap<>();

    private MemoryStorage() {}

    public static ZoneStorage create() {
        MemoryStorage own = new MemoryStorage();
        return new ZoneStorage(own, own, own, new MemoryStorage(), new NoCache());
    }

    private record NoCache() implements ChunkCache {
        @Override
        public Optional<PackChunk> get(ChunkId id) {
            return Optional.empty();
        }

        @Override
        public boolean contains(ChunkId id) {
            return false;
        }

        @Override
        public void put(ChunkId id, PackChunk chunk, Collection<Bytes32> inUse) {}

        @Override
        public void remove(Collection<Bytes32> packs) {}

        @Override
        public long capacityBytes() {
            return 0;
        }
    }

    private record MemoryTable<V>(Map<Bytes32, V> rows) implements RowTable<V> {
        @Override
        public Optional<V> get(Bytes32 key) {
            return Optional.ofNullable(rows.get(key));
        }

        @Override
        public void put(Bytes32 key, V value) {
            rows.put(key, value);
        }

        @Override
        public void remove(Bytes32 key) {
            rows.remove(key);
        }

        @Override
        public Set<Bytes32> keys() {
            return rows.keySet();
        }
    }

    @Override
    @SuppressWarnings("unchecked") // A name always comes with the same format.
    public <V> RowTable<V> open(String name, RowFormat<V> format) {
        return (RowTable<V>) tables.computeIfAbsent(name, _ -> new MemoryTable<V>(new ConcurrentHashMap<>()));
    }

    private Map<Bytes32, PackChunk> of(Bytes32 zone) {
        return packs.computeIfAbsent(zone, _ -> new ConcurrentHashMap<>());
    }

    @Override
    public boolean has(Bytes32 zone, Bytes32 pack) {
        return of(zone).containsKey(pack);
    }

    @Override
    public int storedChunks(Bytes32 zone, Bytes32 pack) {
        return has(zone, pack) ? 1 : 0;
    }

    @Override
    public Optional<PackChunk> read(Bytes32 zone, ChunkId id) {
        return Optional.ofNullable(of(zone).get(id.pack()));
    }

    @Override
    public void append(Bytes32 zone, ChunkId id, PackChunk chunk, int packChunks) {
        of(zone).put(id.pack(), chunk);
    }

    @Override
    public Draft newDraft(Bytes32 zone) {
        ByteBuffer chunk = ByteBuffer.allocate(PackChunk.BYTES).position(PackChunk.PROOF_BYTES);
        return new Draft() {
            @Override
            public void append(byte[] content) {
                chunk.put(content);
            }

            @Override
            public void commit(Bytes32 pack, IntFunction<byte[]> proofs) {
                of(zone).put(pack, new PackChunk(chunk.put(0, proofs.apply(0)).array()));
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void retain(Bytes32 zone, Collection<Bytes32> kept) {
        of(zone).keySet().retainAll(kept);
    }

    @Override
    public Set<Bytes32> zones() {
        return Set.copyOf(packs.keySet());
    }

    @Override
    public long usedBytes() {
        return packs.values().stream().mapToLong(Map::size).sum() * PackChunk.BYTES;
    }

    @Override
    public long freeBytes() {
        return Long.MAX_VALUE;
    }
}
