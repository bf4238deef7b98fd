package org.nonos.mesh.protocol.core;

import java.util.function.LongPredicate;

/**
 * What the two clocks say as an input arrives.
 *
 * @param wallMillis the time of day since 1970, for what nodes must agree on: cycles, expiry, what is signed. It may stand
 *     still, jump, or be wrong
 * @param steadyMicros of a clock with any beginning that only goes forward, for how long things take: timers, budgets,
 *     round trips
 * @param believedMillis is the time of day without the jumps that no peer has confirmed. Stored data ages by it.
 */
public record Clocks(long wallMillis, long steadyMicros, long believedMillis) {

    /** Makes a reading in which no jump is in doubt. */
    public Clocks(long wallMillis, long steadyMicros) {
        this(wallMillis, steadyMicros, wallMillis);
    }

    /** Both clocks at the same time, as in a mesh whose clocks are never set. */
    public static Clocks at(long millis) {
        return new Clocks(millis, 1_000 * millis);
    }

    public long steadyMillis() {
        return Math.floorDiv(steadyMicros, 1_000);
    }

    /** Returns the earlier of the two times of day. A deadline has passed only once this time has reached it. */
    public long earliestMillis() {
        return Math.min(wallMillis, believedMillis);
    }

    /** Returns the later of the two times of day. A wait that must not be cut short begins at this time. */
    public long latestMillis() {
        return Math.max(wallMillis, believedMillis);
    }

    /** Returns whether something is current by neither time of day, and may therefore be deleted. */
    public boolean outlives(LongPredicate isCurrent) {
        return !isCurrent.test(wallMillis) && !isCurrent.test(believedMillis);
    }
}
