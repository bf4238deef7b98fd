package org.nonos.mesh.apps.sharing.zone.remote;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;

/** The chunks that a fetch still lacks, in the order in which legs ask for them. */
final class WantedChunks {
    /** Shared by all who want the chunk at the same time. */
    static final class Wanted {
        final ChunkId id;
        private final List<ChunkRequest> requests = new ArrayList<>();
        private int legs;
        private @Nullable LegPace lastAsked;
        private long askedAtMillis;
        private long queuedUntilMillis;

        private Wanted(ChunkId id) {
            this.id = id;
        }

        void legLost() {
            legs--;
        }

        long askedAtMillis() {
            return askedAtMillis;
        }

        private long dueMillis(LegPace idle) {
            return legs == 0 || lastAsked == null
                    ? Long.MIN_VALUE
                    : Math.max(queuedUntilMillis, idle.lateAtMillis(lastAsked, askedAtMillis));
        }
    }

    private final SequencedMap<ChunkId, Wanted> chunks = new LinkedHashMap<>();

    void add(ChunkRequest request) {
        chunks.computeIfAbsent(request.id(), Wanted::new).requests.add(request);
    }

    void cancel(ChunkRequest request) {
        Wanted chunk = chunks.get(request.id());
        if (chunk != null && chunk.requests.remove(request) && chunk.requests.isEmpty()) {
            chunks.remove(chunk.id);
        }
    }

    /** Puts the chunk first unless a leg has asked for it. False if the request has ended. */
    boolean prioritise(ChunkRequest request) {
        Wanted chunk = chunks.get(request.id());
        if (chunk == null || !chunk.requests.contains(request)) {
            return false;
        }
        if (chunk.legs == 0) {
            chunks.putFirst(chunk.id, chunk);
        }
        return true;
    }

    /** Gives a leg chunks that no other has asked for; with {@code hedge}, also late ones. */
    List<Wanted> assign(LegPace leg, int max, boolean hedge, long nowMillis) {
        List<Wanted> batch = chunks.values().stream()
                .filter(it -> it.legs == 0 || (hedge && it.dueMillis(leg) <= nowMillis))
                .limit(max)
                .toList();
        for (Wanted chunk : batch) {
            chunk.legs++;
            chunk.lastAsked = leg;
            chunk.askedAtMillis = nowMillis;
            chunk.queuedUntilMillis = nowMillis;
        }
        return batch;
    }

    /** A second request would share the slow line with the first, so none is late unless its leg has been silent for the given time. */
    void lineWasSlow(long nowMillis, long maxSilenceMillis) {
        for (Wanted chunk : chunks.values()) {
            if (chunk.lastAsked != null) {
                long silentSinceMillis = Math.max(chunk.askedAtMillis, chunk.lastAsked.deliveredAtMillis());
                chunk.queuedUntilMillis =
                        Math.min(nowMillis + LegPace.LATE_MILLIS, silentSinceMillis + maxSilenceMillis);
            }
        }
    }

    /** Returns the requests that the chunk's arrival ends. */
    List<ChunkRequest> arrived(ChunkId id) {
        Wanted chunk = chunks.remove(id);
        return chunk == null ? List.of() : chunk.requests;
    }

    /** From when an idle leg would find work; {@link Long#MAX_VALUE} if nothing is wanted. */
    long dueMillis(LegPace idle) {
        return chunks.values().stream()
                .mapToLong(it -> it.dueMillis(idle))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    int size() {
        return chunks.size();
    }
}
