package org.nonos.mesh.simulation;

import java.util.PriorityQueue;

/** What happens when; two things of one moment happen in the order in which they were planned. It begins at 0. */
public final class VirtualTime {

    private static final long NEAR_MICROS = 1_000_000;

    // Most events are frames on their way. They pass through a small heap, not through that of all timers.
    private final PriorityQueue<Event> near = new PriorityQueue<>();
    private final PriorityQueue<Event> far = new PriorityQueue<>();
    private long nowMicros;
    private long planned;

    private record Event(long atMicros, long order, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return atMicros == other.atMicros
                    ? Long.compare(order, other.order)
                    : Long.compare(atMicros, other.atMicros);
        }
    }

    public long nowMicros() {
        return nowMicros;
    }

    public long nowMillis() {
        return nowMicros / 1_000;
    }

    /** A delay below 0 counts as 0. */
    public void after(long delayMicros, Runnable action) {
        (delayMicros <= NEAR_MICROS ? near : far)
                .add(new Event(nowMicros + Math.max(0, delayMicros), planned++, action));
    }

    public void afterMillis(long delayMillis, Runnable action) {
        after(1_000 * delayMillis, action);
    }

    /** How many things have been planned so far. */
    public long planned() {
        return planned;
    }

    /** Lets so much time pass; with 0, only what is planned for this moment happens. */
    public void passMillis(long millis) {
        runUntil(nowMicros + 1_000 * millis);
    }

    /** Lets everything happen that is planned until then. */
    public void runUntil(long atMicros) {
        for (var next = earliest(); !next.isEmpty() && next.element().atMicros() <= atMicros; next = earliest()) {
            Event event = next.remove();
            nowMicros = event.atMicros();
            event.action().run();
        }
        nowMicros = Math.max(nowMicros, atMicros);
    }

    private PriorityQueue<Event> earliest() {
        return near.isEmpty() || !far.isEmpty() && far.element().compareTo(near.element()) < 0 ? far : near;
    }
}
