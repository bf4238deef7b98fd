package org.nonos.mesh.state.service.transfer;

import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.kit.store.StoreTrouble;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.FailureCause;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.StoredContent;
import org.nonos.mesh.state.reuse.ChunkFinder;
import org.nonos.mesh.state.service.health.StateFindings;
import org.nonos.mesh.state.service.health.StateMetrics;
import org.nonos.mesh.state.service.storage.DiskTrouble;
import org.nonos.mesh.state.service.storage.ShardSource;
import org.nonos.mesh.state.service.storage.StateStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes and checks the content of fetches, off the core's thread. A generation is reported as soon as it is written. The file is
 * synced before the report that completes a fetch, because only that is acknowledged. The core's windows bound what waits here.
 */
public final class ContentWorker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ContentWorker.class);

    /** A large file is also synced after every so many generations, so that the last sync has little left to do. */
    private static final int GENERATIONS_PER_SYNC = 128;

    /** After so many generations of a check, the writes of other fetches get their turn. */
    private static final int GENERATIONS_PER_TURN = 64;

    private final StateStorage storage;
    private final ShardSource shards;
    private final Consumer<StateInput> inbox;
    private final StateMetrics metrics;
    private final ExecutorService threads;

    /** A sync can take seconds, in which the fetch goes on. One thread keeps their order, so that an earlier failure is reported before the end. */
    private final ExecutorService syncs = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("mesh-state-sync").daemon(true).factory());

    private final AtomicBoolean syncWaits = new AtomicBoolean();
    private final PatchWorker patches;

    /** Holds the transfers of which writes are under way. */
    private final Map<String, Writes> writes = new HashMap<>();

    private record Writes(int running, boolean includeLast) {}

    /** The transfers that search a previous version. A search ends when its transfer is removed. */
    private final Set<String> searches = ConcurrentHashMap.newKeySet();

    public ContentWorker(
            StateStorage storage,
            ShardSource shards,
            Consumer<StateInput> inbox,
            StateMetrics metrics,
            StateFindings findings,
            int threadCount) {
        this.storage = storage;
        this.shards = shards;
        this.inbox = inbox;
        this.metrics = metrics;
        this.patches = new PatchWorker(storage.content(), inbox, metrics);
        findings.watch(storage.content().room());
        this.threads = Executors.newFixedThreadPool(
                threadCount,
                Thread.ofPlatform().name("mesh-state-disk-", 0).daemon(true).factory());
    }

    public void store(StateEffect.StoreGeneration effect) {
        began(effect);
        run(effect.transferId(), () -> {
            int first = effect.layout().firstChunkOf(effect.generation());
            if (effect.chunks().stream().allMatch(chunk -> chunk.length > 0)) {
                write(effect.capsuleId(), first, effect.chunks());
            } else {
                for (int i = 0; i < effect.chunks().size(); i++) {
                    if (effect.chunks().get(i).length > 0) {
                        write(effect.capsuleId(), first + i, effect.chunks().subList(i, i + 1));
                    }
                }
            }
            storage.content().checksums().remember(effect.chunks(), effect.hashes());
            StateInput stored = new StateInput.GenerationsStored(effect.transferId(), List.of(effect.generation()));
            if (endsLastWrite(effect.transferId())) {
                syncs.execute(guarded(effect.transferId(), () -> {
                    sync(effect.capsuleId());
                    inbox.accept(stored);
                }));
                return;
            }
            if ((effect.generation() + 1) % GENERATIONS_PER_SYNC == 0 && !syncWaits.getAndSet(true)) {
                syncs.execute(guarded(effect.transferId(), () -> {
                    syncWaits.set(false);
                    sync(effect.capsuleId());
                }));
            }
            inbox.accept(stored);
        });
    }

    private void write(Bytes32 capsuleId, int firstChunk, List<byte[]> chunks) throws IOException {
        storage.content().write(capsuleId, (long) firstChunk * ShardLayout.CHUNK_BYTES, chunks);
        chunks.forEach(chunk -> metrics.stored(chunk.length));
    }

    /** Searches one block at a time, so that the writes of other fetches get their turns in between. */
    public void reuse(StateEffect.ReuseChunks effect) {
        searches.add(effect.transferId());
        run(
                effect.transferId(),
                () -> searchNextBlock(
                        effect,
                        new ChunkFinder(effect.layout(), effect.missing(), effect.previousBytes()),
                        new BitSet(),
                        new ReadProgress(effect.capsuleId(), inbox)));
    }

    private void searchNextBlock(
            StateEffect.ReuseChunks effect, ChunkFinder finder, BitSet copied, ReadProgress progress)
            throws IOException {
        Optional<byte[]> block = finder.next()
                .filter(_ -> searches.contains(effect.transferId()))
                .flatMap(next -> readPrevious(effect.previousId(), next));
        if (block.isPresent()) {
            copy(effect, finder.search(block.get()), copied);
            progress.add(block.get().length);
            run(effect.transferId(), () -> searchNextBlock(effect, finder, copied, progress));
            return;
        }
        // A search that was ended reports nothing, because its file may have been deleted since.
        if (!searches.remove(effect.transferId())) {
            copied.clear();
        } else if (!copied.isEmpty()) {
            storage.content().sync(effect.capsuleId());
        }
        inbox.accept(new StateInput.ChunksReused(effect.transferId(), copied));
    }

    /** A previous version that is gone or unreadable ends the search, and the rest is fetched. */
    private Optional<byte[]> readPrevious(Bytes32 previousId, ChunkFinder.Block block) {
        try {
            return storage.content().read(previousId, block.offset(), block.length());
        } catch (IOException e) {
            LOG.warn("a previous version cannot be reused: {}", DiskTrouble.sentence(e));
            return Optional.empty();
        }
    }

    private void copy(StateEffect.ReuseChunks effect, List<ChunkFinder.Found> found, BitSet copied) throws IOException {
        for (ChunkFinder.Found chunk : found) {
            if (searches.contains(effect.transferId())) {
                write(effect.capsuleId(), chunk.index(), List.of(chunk.content()));
                copied.set(chunk.index());
            }
        }
    }

    private void began(StateEffect.StoreGeneration effect) {
        synchronized (writes) {
            writes.merge(
                    effect.transferId(),
                    new Writes(1, effect.last()),
                    (earlier, _) -> new Writes(earlier.running() + 1, earlier.includeLast() || effect.last()));
        }
    }

    /** Notes that a write has ended. Writes may overtake each other, so the one that ends last syncs for all. */
    private boolean endsLastWrite(String transferId) {
        synchronized (writes) {
            Writes before = writes.remove(transferId);
            if (before != null && before.running() > 1) {
                writes.put(transferId, new Writes(before.running() - 1, before.includeLast()));
                return false;
            }
            return before != null && before.includeLast();
        }
    }

    private void sync(Bytes32 capsuleId) throws IOException {
        long start = System.nanoTime();
        storage.content().sync(capsuleId);
        metrics.sync().record(Duration.ofNanos(System.nanoTime() - start));
    }

    /** At once, since somebody may wait for the room. */
    public void delete(Bytes32 capsuleId) {
        try {
            storage.content().delete(capsuleId);
        } catch (IOException e) {
            LOG.warn("a capsule's file could not be deleted: {}", DiskTrouble.sentence(e));
        }
    }

    /** Takes the first step of a fetch. It fails at once if no eviction could make room for the capsule. */
    public void find(StateEffect.FindGenerations effect) {
        run(effect.transferId(), () -> {
            storage.content()
                    .room()
                    .requirePossible(effect.capsuleId(), effect.layout().length());
            int first = storage.recordsTellOf(effect.capsuleId())
                    ? 0
                    : effect.layout().generations();
            findFrom(first, effect, new BitSet(), new ReadProgress(effect.capsuleId(), inbox));
        });
    }

    private void findFrom(int first, StateEffect.FindGenerations effect, BitSet present, ReadProgress progress)
            throws IOException {
        ShardLayout layout = effect.layout();
        int end = Math.min(layout.generations(), first + GENERATIONS_PER_TURN);
        for (int generation = first; generation < end; generation++) {
            if (shards.isThere(effect.capsuleId(), layout, generation)) {
                present.set(generation);
                progress.add(layout.bytesOf(generation));
            }
        }
        if (end < layout.generations()) {
            run(effect.transferId(), () -> findFrom(end, effect, present, progress));
            return;
        }
        if (!present.isEmpty()) {
            // A process that was killed may have left this content in the system's cache alone.
            sync(effect.capsuleId());
        }
        inbox.accept(new StateInput.GenerationsFound(effect.transferId(), present));
    }

    /** Carries out {@link StateEffect.HashContent}. */
    public void hash(Manifest manifest) {
        threads.execute(new ContentHasher(manifest, shards, threads, inbox));
    }

    public void apply(StateEffect.ApplyPatches effect) {
        patches.apply(effect);
    }

    public void reserve(StateEffect.ReserveRoom effect) {
        run(effect.transferId(), () -> {
            StoredContent whole = new StoredContent(effect.capsuleId(), effect.bytes(), System.currentTimeMillis());
            boolean reserved = storage.content().room().reserve(effect.transferId(), whole);
            inbox.accept(new StateInput.RoomAnswered(effect.transferId(), reserved));
        });
    }

    public void release(String transferId) {
        patches.cancel(transferId);
        searches.remove(transferId);
        storage.content().room().endReservation(transferId);
    }

    private void run(String transferId, DiskWork work) {
        threads.execute(guarded(transferId, work));
    }

    private Runnable guarded(String transferId, DiskWork work) {
        return () -> {
            try {
                work.run();
            } catch (IOException e) {
                stop(transferId, DiskTrouble.isFull(e), DiskTrouble.sentence(e));
            } catch (StoreException e) {
                stop(
                        transferId,
                        e.trouble() == StoreTrouble.FULL,
                        "The state layer " + e.getMessage() + ". " + e.trouble().remedyForRequest());
            } catch (RuntimeException e) {
                // The executor would keep it to itself, and the fetch wait for ever.
                LOG.error("work on a capsule's file failed", e);
                stop(transferId, false, "The state layer failed while storing; its log says more.");
            }
        };
    }

    private void stop(String transferId, boolean noRoom, String sentence) {
        if (threads.isShutdown()) {
            // Closing interrupts and refuses work. The fetch has not failed: it goes on after the next start.
            return;
        }
        synchronized (writes) {
            writes.remove(transferId);
        }
        LOG.warn("a fetch stops: {}", sentence);
        inbox.accept(
                new StateInput.StoringFailed(transferId, noRoom ? FailureCause.ROOM : FailureCause.OTHER, sentence));
    }

    private interface DiskWork {
        void run() throws IOException;
    }

    @Override
    public void close() {
        patches.close();
        threads.shutdownNow();
        syncs.shutdownNow();
    }
}
