package org.nonos.mesh.state.intake;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Records that came and were not kept, through no fault of who brought them: they are not asked for again until the reason
 * may have passed. That is when something tells so, and after an hour in any case. At most so many are remembered; the one
 * declined first is forgotten first.
 */
public final class DeclinedRecords {

    static final int MOST = 65_536;
    static final long HOLDS_MILLIS = 3_600_000;

    private final int most;

    /** The first bytes of each id → when it was declined, by the steady clock; the earliest first. */
    private final Map<Long, Long> declined = new LinkedHashMap<>();

    private long forgotten;
    private long resets;

    DeclinedRecords(int most) {
        this.most = most;
    }

    void add(Bytes32 id, long nowMillis) {
        long start = id.start();
        declined.remove(start);
        declined.put(start, nowMillis);
        if (declined.size() > most) {
            forget(declined.keySet().iterator());
        }
    }

    boolean contains(long start) {
        return declined.containsKey(start);
    }

    /** It may be kept now. */
    public void forget(Bytes32 id) {
        if (declined.remove(id.start()) != null) {
            forgotten++;
        }
    }

    /** More may be kept now than before. */
    public void forgetAll() {
        forgotten += declined.size();
        declined.clear();
        resets++;
    }

    /** Counts the calls of {@link #forgetAll}. */
    public long resets() {
        return resets;
    }

    private void forget(Iterator<?> at) {
        at.next();
        at.remove();
        forgotten++;
    }

    public void tick(long nowMillis) {
        for (Iterator<Long> times = declined.values().iterator(); times.hasNext(); ) {
            if (nowMillis - times.next() < HOLDS_MILLIS) {
                return;
            }
            times.remove();
            forgotten++;
        }
    }

    /** When the next one is forgotten. */
    public long dueMillis() {
        return declined.isEmpty()
                ? Long.MAX_VALUE
                : declined.values().iterator().next() + HOLDS_MILLIS;
    }

    /** Grows whenever something may be asked for again. */
    public long forgotten() {
        return forgotten;
    }

    int size() {
        return declined.size();
    }
}
