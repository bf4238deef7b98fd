package org.nonos.mesh.apps.sharing.zone.mirror;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Keeps verified chunks that have overtaken others on another stream, until their turn comes. Thread-safe. */
final class EarlyChunks {
    /** 17 MB. Beyond that, uploads go on over one stream. */
    private static final int MAX_CHUNKS = 256;

    private static final long KEEP_MILLIS = Intervals.MINUTE;

    private record Place(Bytes32 zone, ChunkId id) {}

    private record Held(PackChunk chunk, long untilMillis) {}

    private final ZoneContext context;
    private final MirrorStore store;
    private final Map<Place, Held> held = new HashMap<>();
    private boolean sweepPlanned;

    EarlyChunks(ZoneContext context, MirrorStore store) {
        this.context = context;
        this.store = store;
    }

    /** Returns whether the chunk is stored or kept. */
    boolean put(Bytes32 zone, ChunkId id, PackChunk chunk) {
        boolean taken = store.append(zone, id, chunk) || (isNear(zone, id) && hold(new Place(zone, id), chunk));
        // Also after keeping one: its turn may have come meanwhile.
        while (true) {
            ChunkId next = new ChunkId(id.pack(), store.packs().storedChunks(zone, id.pack()));
            Optional<Held> due = take(new Place(zone, next));
            if (due.isEmpty()) {
                return taken;
            }
            store.append(zone, next, due.get().chunk());
        }
    }

    private boolean isNear(Bytes32 zone, ChunkId id) {
        return id.index() < store.find(zone).map(it -> it.chunksOf(id.pack())).orElse(0)
                && id.index() < store.packs().storedChunks(zone, id.pack()) + ZoneRequest.PutChunk.MAX_AHEAD;
    }

    private synchronized boolean hold(Place place, PackChunk chunk) {
        if (held.size() < MAX_CHUNKS) {
            held.putIfAbsent(place, new Held(chunk, context.steadyMillis() + KEEP_MILLIS));
            planSweep();
        }
        return held.containsKey(place);
    }

    private synchronized Optional<Held> take(Place place) {
        return Optional.ofNullable(held.remove(place));
    }

    private void planSweep() {
        if (!sweepPlanned && !held.isEmpty()) {
            sweepPlanned = true;
            context.executor().afterMillis(KEEP_MILLIS, this::sweep);
        }
    }

    private synchronized void sweep() {
        held.values().removeIf(it -> it.untilMillis() <= context.steadyMillis());
        sweepPlanned = false;
        planSweep();
    }
}
