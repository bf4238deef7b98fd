package org.nonos.mesh.state.service.publish;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.service.health.StateMetrics;
import org.nonos.mesh.state.service.storage.ContentStore;

/**
 * Bytes on their way to becoming a capsule: cut into generations, which several threads code, hash and write at once.
 * Not safe for use by several threads; blocks its caller while too many generations wait.
 */
public final class Publication implements PublishPlaces.Upload, AutoCloseable {

    private static final int GENERATIONS_AT_ONCE = 8;

    /** A client that sends less than this counts as paused, so that a trickle of bytes cannot keep a place. */
    private static final int PROGRESS_BYTES = 64 * 1024;

    private final ContentStore.Draft draft;
    private final StateMetrics metrics;
    private final ExecutorService threads;
    private final Coding coding;
    private final long maxBytes;
    private final List<Future<List<Bytes32>>> generations = new ArrayList<>();
    private final Semaphore places = new Semaphore(GENERATIONS_AT_ONCE);
    /** Chunks that are written and hashed, to be filled again: a small heap is collected for every few megabytes. */
    private final Queue<byte[]> spare = new ConcurrentLinkedQueue<>();
    /** The generation that is being filled; all chunks but the last are full. */
    private final List<byte[]> chunks = new ArrayList<>();

    private int buffered;
    private long length;

    private Optional<AttachedProof> proof = Optional.empty();
    private boolean isPrivate;
    private final MessageDigest contentDigest = Hashes.newSha256();

    private volatile boolean awaitsClient;
    private volatile boolean slowed;
    private volatile long progressAtMillis;
    private volatile Runnable refuse = () -> {};
    private long nextProgressBytes;

    Publication(ContentStore.Draft draft, StateMetrics metrics, ExecutorService threads, Coding coding, long maxBytes) {
        this.draft = draft;
        this.metrics = metrics;
        this.threads = threads;
        this.coding = coding;
        this.maxBytes = maxBytes;
    }

    /** Attaches a proof. Call it before the first byte, because the content is hashed as it arrives. */
    public void attach(AttachedProof attached) {
        proof = Optional.of(attached);
    }

    /** Makes the capsule private or public. It is public unless this is called. */
    public void setPrivate(boolean wanted) {
        isPrivate = wanted;
    }

    boolean isPrivate() {
        return isPrivate;
    }

    Optional<AttachedProof> proof() {
        return proof;
    }

    /** Returns whether a proof is attached that is about other bytes. Call it once, after the last byte. */
    boolean contradictsProof() {
        return proof.filter(attached -> !attached.isBoundTo(Bytes32.of(contentDigest.digest())))
                .isPresent();
    }

    static long steadyMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /**
     * Notes that the next bytes must come from a client, which may pause.
     *
     * @param refusal ends the upload if it pauses for long while others need its place; it runs on a thread of its own
     */
    public void awaitClient(Runnable refusal) {
        refuse = refusal;
        if (length >= nextProgressBytes) {
            nextProgressBytes = length + PROGRESS_BYTES;
            progressAtMillis = steadyMillis();
        }
        awaitsClient = true;
    }

    @Override
    public long pausedMillis(long nowMillis) {
        return awaitsClient ? nowMillis - progressAtMillis : 0;
    }

    @Override
    public void slowDown() {
        slowed = true;
        spare.clear();
    }

    @Override
    public void dropReservation() {
        draft.dropReservation();
    }

    @Override
    public void end() {
        Thread.startVirtualThread(refuse);
    }

    /** One sentence when the capsule has become too long. */
    public Optional<String> add(ByteBuffer bytes) throws IOException, InterruptedException {
        awaitsClient = false;
        length += bytes.remaining();
        if (length > maxBytes) {
            return Optional.of(tooLong(maxBytes));
        }
        if (proof.isPresent()) {
            contentDigest.update(bytes.duplicate());
        }
        while (bytes.hasRemaining()) {
            int at = buffered % ShardLayout.CHUNK_BYTES;
            if (at == 0) {
                byte[] used = spare.poll();
                chunks.add(used == null ? new byte[ShardLayout.CHUNK_BYTES] : used);
            }
            int part = Math.min(bytes.remaining(), ShardLayout.CHUNK_BYTES - at);
            bytes.get(chunks.getLast(), at, part);
            buffered += part;
            if (buffered == generationBytes()) {
                flush();
            }
        }
        return Optional.empty();
    }

    static String tooLong(long maxBytes) {
        return "The capsule has more than " + Plurals.count(maxBytes, "byte")
                + ", the most that this node publishes (mesh.state.limits.max-capsule-bytes).";
    }

    private int generationBytes() {
        return coding.dataShards() * ShardLayout.CHUNK_BYTES;
    }

    private void flush() throws InterruptedException, IOException {
        ShardLayout layout = new ShardLayout(buffered, coding);
        int lastBytes = layout.chunkLength(chunks.size() - 1);
        if (lastBytes < ShardLayout.CHUNK_BYTES) {
            // Only at the capsule's end, so nobody takes this one from the spare chunks.
            chunks.add(Arrays.copyOf(chunks.removeLast(), lastBytes));
        }
        List<byte[]> content = List.copyOf(chunks);
        long offset = (long) generations.size() * generationBytes();
        chunks.clear();
        buffered = 0;
        if (generations.size() >= GENERATIONS_AT_ONCE) {
            hashesOf(generations.get(generations.size() - GENERATIONS_AT_ONCE));
        }
        places.acquire();
        boolean submitted = false;
        try {
            generations.add(threads.submit(() -> {
                try {
                    return store(layout, content, offset);
                } finally {
                    places.release();
                }
            }));
            submitted = true;
        } finally {
            // A place that nobody gives back would hold up close() for ever.
            if (!submitted) {
                places.release();
            }
        }
        if (slowed) {
            hashesOf(generations.getLast());
            spare.clear();
        }
    }

    private List<Bytes32> store(ShardLayout layout, List<byte[]> content, long offset) throws IOException {
        draft.write(offset, content);
        metrics.stored(layout.bytesOf(0));
        List<Bytes32> hashes = ShardLayout.hashes(layout.shards(0, content));
        draft.hashed(content, hashes);
        spare.addAll(content);
        return hashes;
    }

    /** Everything that came is durable when this returns; the shard hashes of each generation, in order. */
    public List<List<Bytes32>> finish() throws IOException, InterruptedException {
        awaitsClient = false;
        if (buffered > 0) {
            flush();
        }
        List<List<Bytes32>> hashes = new ArrayList<>();
        for (Future<List<Bytes32>> generation : generations) {
            hashes.add(hashesOf(generation));
        }
        long start = System.nanoTime();
        draft.sync();
        metrics.sync().record(Duration.ofNanos(System.nanoTime() - start));
        return hashes;
    }

    private static List<Bytes32> hashesOf(Future<List<Bytes32>> generation) throws IOException, InterruptedException {
        try {
            return generation.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException disk) {
                throw disk;
            }
            throw new IllegalStateException("a generation could not be coded", e.getCause());
        }
    }

    /** The capsule has its id: what was written becomes its content. */
    public void become(Bytes32 capsuleId) throws IOException {
        draft.become(capsuleId);
    }

    public long length() {
        return length;
    }

    Coding coding() {
        return coding;
    }

    /** Removes what has not become a capsule, once no thread writes any more. */
    @Override
    public void close() throws IOException {
        places.acquireUninterruptibly(GENERATIONS_AT_ONCE);
        draft.close();
    }
}
