package org.nonos.mesh.state.reconcile;

import java.util.HashMap;
import java.util.Map;

/**
 * Limits the requests of a reconciliation whose replies have yet to be stored. The window grows to fill a long, fast path, and shrinks
 * when requests queue up behind a slow line or a busy processor.
 */
final class RequestWindow {

    /** Full replies then take at most 3 MB. */
    static final int MAX_SIZE = 48;

    private static final int MIN_SIZE = 4;
    private static final int FIRST_SIZE = 16;
    private static final long TIMELY_MILLIS = 2_000;

    private final Map<Integer, Long> sentAtMillis = new HashMap<>();
    private int size = FIRST_SIZE;

    int size() {
        return size;
    }

    boolean hasRoom() {
        return sentAtMillis.size() < size;
    }

    boolean isEmpty() {
        return sentAtMillis.isEmpty();
    }

    void sent(int request, long nowMillis) {
        sentAtMillis.put(request, nowMillis);
    }

    void done(int request, long nowMillis) {
        Long sentMillis = sentAtMillis.remove(request);
        boolean timely = sentMillis != null && nowMillis - sentMillis < TIMELY_MILLIS;
        size = Math.clamp(size + (timely ? 1 : -1), MIN_SIZE, MAX_SIZE);
    }
}
