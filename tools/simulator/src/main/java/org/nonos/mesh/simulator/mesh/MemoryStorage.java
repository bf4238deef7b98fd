package org.nonos.mesh.simulator.mesh;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.node.ZoneStorage;
import org.nonos.mesh.apps.sharing.zone.store.ChunkCache;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Tables and packs in memory. Nothing is cached, so every read fetches. */
public final class MemoryStorage implements RowTable.Source, PackStore {
    private record Pack(List<PackChunk> chunks, int length) {
        boolean isComplete() {
            return chunks.size() == length;
        }
    }

    private final Map<Bytes32, Map<Bytes32, Pack>> packs = new ConcurrentHashMap<>();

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

    private Optional<Pack> find(Bytes32 zone, Bytes32 pack) {
        return Optional.ofNullable(of(zone).get(pack));
    }

    private Map<Bytes32, Pack> of(Bytes32 zone) {
        return packs.computeIfAbsent(zone, _ -> new ConcurrentHashMap<>());
    }

    @Override
    public boolean has(Bytes32 zone, Bytes32 pack) {
        return find(zone, pack).filter(Pack::isComplete).isPresent();
    }

    @Override
    public int storedChunks(Bytes32 zone, Bytes32 pack) {
        return find(zone, pack).map(it -> it.chunks().size()).orElse(0);
    }

    @Override
    public Optional<PackChunk> read(Bytes32 zone, ChunkId id) {
        return find(zone, id.pack())
                .filter(it -> it.isComplete() && id.index() < it.length())
                .map(it -> it.chunks().get(id.index()));
    }

    @Override
    public void append(Bytes32 zone, ChunkId id, PackChunk chunk, int packChunks) {
        if (id.index() == storedChunks(zone, id.pack()) && id.index() < packChunks) {
            of(zone).computeIfAbsent(id.pack(), _ -> new Pack(new ArrayList<>(), packChunks))
                    .chunks()
                    .add(chunk);
        }
    }

    @Override
    public Draft newDraft(Bytes32 zone) {
        List<ByteBuffer> drafted = new ArrayList<>();
        return new Draft() {
            @Override
            public void append(byte[] content) {
                drafted.add(ByteBuffer.allocate(PackChunk.BYTES).put(PackChunk.PROOF_BYTES, content));
            }

            @Override
            public void commit(Bytes32 pack, IntFunction<byte[]> proofs) {
                List<PackChunk> chunks = IntStream.range(0, drafted.size())
                        .mapToObj(i -> new PackChunk(
                                drafted.get(i).put(0, proofs.apply(i)).array()))
                        .toList();
                of(zone).put(pack, new Pack(chunks, chunks.size()));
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
        return packs.values().stream()
                        .flatMap(it -> it.values().stream())
                        .mapToLong(it -> it.chunks().size())
                        .sum()
                * PackChunk.BYTES;
    }

    @Override
    public long freeBytes() {
        return Long.MAX_VALUE;
    }
}
