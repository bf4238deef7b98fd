package org.nonos.mesh.apps.sharing.zone.remote;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The chunks that one thread will need next, at most 6 MiB of them. */
public final class ReadAhead implements AutoCloseable {
    private static final int MAX_CHUNKS = 96;

    /** A reader takes no more than this share of what is left of a budget, so those that stall cannot use it up. */
    private static final int BUDGET_DIVISOR = 4;

    private final ChunkFetcher fetcher;
    private final Semaphore budget;
    private final Map<ChunkId, ChunkFetcher.Pending> requested = new HashMap<>();

    public ReadAhead(ChunkFetcher fetcher) {
        this(fetcher, new Semaphore(Integer.MAX_VALUE));
    }

    /** @param budget of chunks, shared with other readers */
    public ReadAhead(ChunkFetcher fetcher, Semaphore budget) {
        this.budget = budget;
        this.fetcher = fetcher;
    }

    /** False if too many are requested already. */
    public boolean request(ChunkId id) {
        if (!isRequested(id)
                && requested.size() < Math.min(MAX_CHUNKS, budget.availablePermits() / BUDGET_DIVISOR)
                && budget.tryAcquire()) {
            requested.put(id, fetcher.request(id));
        }
        return isRequested(id);
    }

    public boolean isRequested(ChunkId id) {
        return requested.containsKey(id);
    }

    /** Blocks; the chunk need not have been requested. */
    public PackChunk take(ChunkId id) {
        ChunkFetcher.Pending pending = requested.remove(id);
        budget.release(pending == null ? 0 : 1);
        return fetcher.await(pending == null ? fetcher.request(id) : pending);
    }

    /** Passes on the chunks {@code from} to {@code to}, exclusive, in order. */
    public void takeRange(Bytes32 pack, int from, int to, BiConsumer<ChunkId, PackChunk> target) {
        int ahead = from;
        for (int index = from; index < to; index++) {
            while (ahead < to && request(new ChunkId(pack, ahead))) {
                ahead++;
            }
            ChunkId id = new ChunkId(pack, index);
            target.accept(id, take(id));
        }
    }

    /** Learnt from the manifest that comes with the first chunk. */
    public int chunksOf(Bytes32 pack) {
        return take(new ChunkId(pack, 0)).manifest().description().layout().chunks();
    }

    @Override
    public void close() {
        requested.values().forEach(fetcher::cancel);
        budget.release(requested.size());
        requested.clear();
    }
}
