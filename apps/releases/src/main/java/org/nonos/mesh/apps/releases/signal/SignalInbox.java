package org.nonos.mesh.apps.releases.signal;

import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.time.ProofCycles;

/**
 * Keeps the gossiped holder records that may be signals. It does the same on every node, whatever the node follows. A follow that begins
 * later, or a command between two calls, finds here what it has missed.
 */
public final class SignalInbox {

    /** An unlisted follower lets gossip spread first, so that its reaction does not show which node had the record when. */
    public static final long MAX_HIDDEN_REACTION_MILLIS = 6 * Intervals.SECOND;

    static final int MAX_SIGNALS = 4_096;

    /** Gossip would not spread a record that is about to expire, so somebody could show it to this node alone. */
    private static final long MIN_LIFE_MILLIS = 2 * Intervals.MINUTE;

    /** Real offers last longer than this. */
    private static final long MAX_LIFE_MILLIS = 2 * Intervals.HOUR;

    /** @param cursor rises with each record, and also across restarts unless the clock is set back */
    public record Heard(long cursor, Holder record, long expiresAtMillis) {}

    private final LongSupplier wallClock;
    private final NavigableMap<Long, Heard> byCursor = new TreeMap<>();
    private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
    private long lastCursor;

    public SignalInbox(LongSupplier wallClock) {
        this.wallClock = wallClock;
    }

    /**
     * Takes a record that gossip is bringing to every node. One that came in any other way must not be given to this method, because its
     * sender could watch for a reaction.
     */
    public void gossiped(byte[] encoded, ProofCycles cycles) {
        long nowMillis = wallClock.getAsLong();
        Holder.decode(encoded)
                .asOptional()
                .filter(it -> it.untilCycle() >= cycles.cycleAt(nowMillis + MIN_LIFE_MILLIS)
                        && it.untilCycle() <= cycles.cycleAt(nowMillis + MAX_LIFE_MILLIS))
                .ifPresent(record -> {
                    add(record, cycles.startMillis(record.untilCycle() + 1), nowMillis);
                    listeners.forEach(Runnable::run);
                });
    }

    private synchronized void add(Holder record, long expiresAtMillis, long nowMillis) {
        lastCursor = Math.max(lastCursor + 1, nowMillis);
        byCursor.put(lastCursor, new Heard(lastCursor, record, expiresAtMillis));
        while (byCursor.size() > MAX_SIGNALS || byCursor.firstEntry().getValue().expiresAtMillis() <= nowMillis) {
            byCursor.pollFirstEntry();
        }
    }

    /** Returns the unexpired records after a cursor, the oldest first. A cursor from the future counts as none. */
    public synchronized List<Heard> after(long cursor) {
        long nowMillis = wallClock.getAsLong();
        return byCursor.tailMap(cursor > lastCursor ? 0 : cursor, false).values().stream()
                .filter(it -> it.expiresAtMillis() > nowMillis)
                .toList();
    }

    synchronized boolean contains(Holder record) {
        return byCursor.values().stream().anyMatch(it -> it.record().equals(record));
    }

    /** Runs the listener, which must not block, after each new record. The returned action ends that. */
    public Runnable subscribe(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }
}
