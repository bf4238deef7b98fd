package org.nonos.mesh.state.service.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.LongStream;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.api.StateEffect.ServeIndex;
import org.nonos.mesh.state.api.StateEffect.ServeShard;
import org.nonos.mesh.state.api.TransferShape;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.Shard;
import org.nonos.mesh.state.reuse.IndexPage;
import org.nonos.mesh.state.reuse.RollingChecksum;

/**
 * Shards of capsules whose content is on the disk, each checked whenever it is read. Parities are not
 * stored: they are computed when somebody asks for one, and kept for a while, because the next one is asked for soon.
 * Threads may share one source.
 */
public final class ShardSource {

    /** This holds the trees of about a terabyte of capsules. */
    private static final long MAX_TREE_BYTES = 8L << 20;

    /** A coded generation takes at most 192 KiB. */
    private static final int KEPT_PARITIES = 16;

    /** The checksums of a page of an index take at most 6 KiB. This many describe 64 GiB or more. */
    private static final int KEPT_CHECKSUM_PAGES = 2_048;

    /** The shards of a generation are read one after another, and need the same record. */
    private static final int KEPT_ROWS = 256;

    private final StateStorage storage;
    private final ShardPaths paths;
    private final Map<Place, List<Bytes32>> rows = new BoundedMap<>(KEPT_ROWS);
    private final Map<Place, List<byte[]>> parities = new BoundedMap<>(KEPT_PARITIES);

    private final Map<Place, long[]> checksums = new BoundedMap<>(KEPT_CHECKSUM_PAGES);

    /** A page costs up to 48 MiB of reading, so strangers get one thread for that. */
    private final ReentrantLock computingChecksums = new ReentrantLock(true);

    private record Place(Bytes32 capsuleId, int generation) {}

    public ShardSource(StateStorage storage) {
        this.storage = storage;
        this.paths = new ShardPaths(storage, MAX_TREE_BYTES);
    }

    /**
     * The answer to a request for a stored shard: the shard with its proof, or a refusal if it is a parity
     * whose hash the publisher has stated falsely. Sending that parity would make this node look like a liar.
     *
     * @return empty when the disk does not have the content, or has it damaged
     */
    public Optional<StreamMessage> shard(ServeShard wanted) throws IOException {
        Optional<ShardPaths.Proved> proved = wanted.path().isPresent()
                ? hashesOf(wanted.capsuleId(), wanted.generation())
                        .map(stored ->
                                new ShardPaths.Proved(stored, wanted.path().get()))
                : paths.of(wanted.capsuleId(), wanted.layout(), wanted.generation());
        Optional<List<Bytes32>> hashes = proved.map(ShardPaths.Proved::hashes);
        if (hashes.isEmpty() || wanted.shard() >= hashes.get().size()) {
            return Optional.empty();
        }
        int chunks = wanted.layout().chunksOf(wanted.generation());
        Optional<byte[]> content = wanted.shard() < chunks
                ? undamaged(wanted.capsuleId(), wanted.layout(), wanted.generation(), wanted.shard(), hashes.get())
                : parities(wanted.capsuleId(), wanted.layout(), wanted.generation(), hashes.get())
                        .map(all -> all.get(wanted.shard() - chunks));
        if (wanted.shard() >= chunks
                && content.isPresent()
                && !Hashes.sha256(content.get()).equals(hashes.get().get(wanted.shard()))) {
            return Optional.of(new StreamMessage.Refused(wanted.request(), StreamMessage.Refusal.NOT_UNDERSTOOD));
        }
        List<Bytes32> neighbours = new ArrayList<>(hashes.get());
        neighbours.remove(wanted.shard());
        return content.map(bytes ->
                new Shard(wanted.request(), neighbours, proved.get().path(), bytes, TransferShape.ANSWER_BYTES));
    }

    /** A page of a held capsule's index; empty when the disk does not have its content, or has it damaged. */
    public Optional<StreamMessage> index(ServeIndex wanted) throws IOException {
        ShardLayout layout = wanted.layout();
        IndexPage page = new IndexPage(layout, wanted.page());
        Optional<ShardPaths.Proved> first = paths.of(wanted.capsuleId(), layout, page.firstGeneration());
        Optional<List<List<Bytes32>>> hashes = storage.shardHashes(
                wanted.capsuleId(), page.firstGeneration(), page.generations().size());
        if (first.isEmpty() || hashes.isEmpty()) {
            return Optional.empty();
        }
        return checksums(wanted.capsuleId(), page, hashes.get())
                .map(all -> page.answer(
                        wanted.request(), hashes.get(), all, first.get().path()));
    }

    private Optional<long[]> checksums(Bytes32 capsuleId, IndexPage page, List<List<Bytes32>> hashes)
            throws IOException {
        Place place = new Place(capsuleId, page.firstGeneration());
        return kept(checksums, place, () -> {
            computingChecksums.lock();
            try {
                // Another thread may have computed this page while this one waited.
                return kept(checksums, place, () -> computeChecksums(capsuleId, page, hashes));
            } finally {
                computingChecksums.unlock();
            }
        });
    }

    private Optional<long[]> computeChecksums(Bytes32 capsuleId, IndexPage page, List<List<Bytes32>> hashes)
            throws IOException {
        LongStream.Builder all = LongStream.builder();
        for (int i = 0; i < hashes.size(); i++) {
            Optional<List<byte[]>> chunks = chunks(capsuleId, page.layout(), page.firstGeneration() + i, hashes.get(i));
            if (chunks.isEmpty()) {
                return Optional.empty();
            }
            chunks.get().forEach(chunk -> all.add(RollingChecksum.of(chunk)));
        }
        return Optional.of(all.build().toArray());
    }

    /**
     * Returns a chunk for a caller that hashes the content itself. Unlike {@link #chunk}, this method may rely on a
     * {@linkplain ChunkChecksums checksum}.
     */
    public Optional<byte[]> undamagedChunk(Bytes32 capsuleId, ShardLayout layout, int index) throws IOException {
        int generation = index / layout.coding().dataShards();
        Optional<List<Bytes32>> hashes = hashesOf(capsuleId, generation);
        return hashes.isEmpty()
                ? Optional.empty()
                : undamaged(capsuleId, layout, generation, index - layout.firstChunkOf(generation), hashes.get());
    }

    private Optional<List<Bytes32>> hashesOf(Bytes32 capsuleId, int generation) throws IOException {
        return kept(rows, new Place(capsuleId, generation), () -> storage.shardHashes(capsuleId, generation));
    }

    private Optional<byte[]> undamaged(
            Bytes32 capsuleId, ShardLayout layout, int generation, int shard, List<Bytes32> hashes) throws IOException {
        Optional<byte[]> chunk = read(capsuleId, layout, generation, shard)
                .filter(bytes -> storage.content().checksums().matches(bytes, hashes.get(shard)));
        if (chunk.isEmpty()) {
            // The record may be what is damaged, and a repair replaces it.
            synchronized (rows) {
                rows.remove(new Place(capsuleId, generation));
            }
        }
        return chunk;
    }

    /** One chunk of content, counted over all generations. */
    public Optional<byte[]> chunk(Bytes32 capsuleId, ShardLayout layout, int index) throws IOException {
        int generation = index / layout.coding().dataShards();
        Optional<List<Bytes32>> hashes = storage.shardHashes(capsuleId, generation);
        return hashes.isEmpty()
                ? Optional.empty()
                : chunk(capsuleId, layout, generation, index - layout.firstChunkOf(generation), hashes.get());
    }

    /** Whether all chunks of a generation are on the disk and good. */
    public boolean isThere(Bytes32 capsuleId, ShardLayout layout, int generation) throws IOException {
        Optional<List<Bytes32>> hashes = storage.shardHashes(capsuleId, generation);
        return hashes.isPresent()
                && chunks(capsuleId, layout, generation, hashes.get()).isPresent();
    }

    private Optional<byte[]> chunk(
            Bytes32 capsuleId, ShardLayout layout, int generation, int shard, List<Bytes32> hashes) throws IOException {
        return read(capsuleId, layout, generation, shard)
                .filter(bytes -> Hashes.sha256(bytes).equals(hashes.get(shard)));
    }

    private Optional<byte[]> read(Bytes32 capsuleId, ShardLayout layout, int generation, int shard) throws IOException {
        long offset = layout.offsetOf(generation) + (long) shard * ShardLayout.CHUNK_BYTES;
        return storage.content().read(capsuleId, offset, layout.shardLength(generation, shard));
    }

    private Optional<List<byte[]>> chunks(Bytes32 capsuleId, ShardLayout layout, int generation, List<Bytes32> hashes)
            throws IOException {
        List<byte[]> chunks = new ArrayList<>();
        for (int shard = 0; shard < layout.chunksOf(generation); shard++) {
            Optional<byte[]> chunk = chunk(capsuleId, layout, generation, shard, hashes);
            if (chunk.isEmpty()) {
                return Optional.empty();
            }
            chunks.add(chunk.get());
        }
        return Optional.of(chunks);
    }

    private Optional<List<byte[]>> parities(Bytes32 capsuleId, ShardLayout layout, int generation, List<Bytes32> hashes)
            throws IOException {
        return kept(
                parities,
                new Place(capsuleId, generation),
                () -> chunks(capsuleId, layout, generation, hashes)
                        .map(chunks -> layout.shards(generation, chunks))
                        .map(shards -> List.copyOf(shards.subList(layout.chunksOf(generation), shards.size()))));
    }

    /** For what a capsule's id fixes, and so never changes. It is read outside the lock. */
    private static <K, V> Optional<V> kept(Map<K, V> cache, K key, Reading<V> reading) throws IOException {
        synchronized (cache) {
            V known = cache.get(key);
            if (known != null) {
                return Optional.of(known);
            }
        }
        Optional<V> read = reading.read();
        synchronized (cache) {
            read.ifPresent(value -> cache.put(key, value));
        }
        return read;
    }

    /** Empty where the disk does not have it. */
    public interface Reading<T> {
        Optional<T> read() throws IOException;
    }
}
