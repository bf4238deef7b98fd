package org.nonos.mesh.apps.sharing.zone.remote;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Queue;

/**
 * How many chunks each leg of a transfer may have under way: as many as it has delivered of the latest 48, and a few to grow by. A chunk
 * then takes equally long on all legs, so a slow leg holds up neither the order of chunks nor the end. Not thread-safe.
 */
final class LegWindows {
    private static final int HISTORY = 48;
    private static final int GROWTH = 2;

    /** Divided among the legs while nothing is known of them. */
    private static final int FIRST_CHUNKS = 24;

    private final Queue<Long> latest = new ArrayDeque<>();

    void delivered(long leg) {
        latest.add(leg);
        if (latest.size() > HISTORY) {
            latest.remove();
        }
    }

    /** How many the leg takes now: none until there is room for a batch, since each write ends in a cell that is partly empty. */
    int room(long leg, int inFlight, int legs, int batch) {
        int unknown = (HISTORY - latest.size()) * FIRST_CHUNKS / HISTORY;
        int window = Collections.frequency(latest, leg) + Math.max(GROWTH, unknown / legs);
        int free = window - inFlight;
        return free < Math.min(batch, window / 2) ? 0 : free;
    }
}
