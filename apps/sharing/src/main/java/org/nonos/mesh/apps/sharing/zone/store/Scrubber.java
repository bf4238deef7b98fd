package org.nonos.mesh.apps.sharing.zone.store;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;

/**
 * Reads each stored chunk once in 30 days of running, so that the store notices damage while other copies exist. The position follows
 * from the time of day, and so needs no state on disk.
 */
public final class Scrubber {
    private static final long PERIOD_MILLIS = 30 * Intervals.DAY;

    private final ZoneContext context;
    private final PackStore packs;
    private final Map<Bytes32, Long> doneUntilMillis = new ConcurrentHashMap<>();

    public Scrubber(ZoneContext context, PackStore packs) {
        this.context = context;
        this.packs = packs;
    }

    /** Reads what has become due since the last call, and at most a day's share. */
    public void advance(ZoneHead head) {
        Bytes32 zone = head.zone().hash();
        long now = context.nowMillis();
        long since = Math.max(now - Intervals.DAY, Objects.requireNonNullElse(doneUntilMillis.put(zone, now), now));
        for (Bytes32 pack : head.packs()) {
            int chunks = packs.has(zone, pack) ? packs.storedChunks(zone, pack) : 0;
            for (long i = since * chunks / PERIOD_MILLIS; i < now * chunks / PERIOD_MILLIS; i++) {
                packs.read(zone, new ChunkId(pack, Math.floorMod(i, chunks)));
            }
        }
    }

    public void forget(Bytes32 zone) {
        doneUntilMillis.remove(zone);
    }
}
