package org.nonos.mesh.gossip;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What was announced to one peer and may be pulled. Few announcements are ever answered, so each is three numbers in a ring
 * buffer, and a pull pays for the search.
 */
final class AnnouncedIds {

    /** A peer gives up on an item after one minute. */
    static final long KEPT_MILLIS = 180_000;

    private static final int THEIRS = 0;
    private static final int OURS = 1;
    private static final int SINCE = 2;
    private static final int WIDTH = 3;
    private static final int LEAST = 8;

    /** A buffer that a burst has made so many times as large is given back. */
    private static final int SPARE = 16;

    /** An announced item that the peer has asked for. */
    static final class Pulled {
        /** Its id under our own salt. */
        final long ours;

        int served;
        long nextServeMillis = Long.MIN_VALUE;

        Pulled(long ours) {
            this.ours = ours;
        }
    }

    private final int max;
    private final Map<Long, Pulled> pulled = new HashMap<>();
    private long[] ring = new long[0];
    private int first;
    private int count;

    AnnouncedIds(int max) {
        this.max = max;
    }

    void add(long theirs, long ours, long now) {
        while (count == max || (count > 0 && ring[first + SINCE] + KEPT_MILLIS <= now)) {
            if (!pulled.isEmpty()) {
                pulled.remove(ring[first + THEIRS]);
            }
            first = offset(1);
            count--;
        }
        if (count * WIDTH == ring.length || (count < LEAST / 2 && ring.length > SPARE * LEAST * WIDTH)) {
            resize();
        }
        int at = offset(count++);
        ring[at + THEIRS] = theirs;
        ring[at + OURS] = ours;
        ring[at + SINCE] = now;
    }

    /** Empty unless it was announced under this name. */
    Optional<Pulled> pull(long theirs) {
        for (int index = count - 1; index >= 0; index--) {
            int at = offset(index);
            if (ring[at + THEIRS] == theirs) {
                return Optional.of(pulled.computeIfAbsent(theirs, _ -> new Pulled(ring[at + OURS])));
            }
        }
        return Optional.empty();
    }

    void clear() {
        count = 0;
        pulled.clear();
    }

    private int offset(int index) {
        int at = first + index * WIDTH;
        return at < ring.length ? at : at - ring.length;
    }

    private void resize() {
        long[] other = new long[WIDTH * Math.min(max, Math.max(LEAST, 2 * count))];
        int toEnd = Math.min(count * WIDTH, ring.length - first);
        System.arraycopy(ring, first, other, 0, toEnd);
        System.arraycopy(ring, 0, other, toEnd, count * WIDTH - toEnd);
        ring = other;
        first = 0;
    }
}
