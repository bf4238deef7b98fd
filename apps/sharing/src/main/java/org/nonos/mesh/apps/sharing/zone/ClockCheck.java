package org.nonos.mesh.apps.sharing.zone;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Whether the time of day may be acted on. It is unconfirmed after a start and after a jump, until peers agree with it. Meanwhile no
 * role deletes or renews anything because of its age.
 */
public final class ClockCheck {
    private static final long JUMP_MILLIS = Intervals.HOUR;

    /** Links outlast a jump, and what was measured on them is discarded within this time. */
    private static final long SETTLE_MILLIS = 30 * Intervals.SECOND;

    private final LongSupplier wallClock;
    private final LongSupplier steadyClock;
    private final BooleanSupplier peersAgree;
    private long offsetMillis;
    private long settledAtMillis = Long.MIN_VALUE;
    private boolean confirmed;

    public ClockCheck(LongSupplier wallClock, LongSupplier steadyClock, BooleanSupplier peersAgree) {
        this.wallClock = wallClock;
        this.steadyClock = steadyClock;
        this.peersAgree = peersAgree;
        this.offsetMillis = wallClock.getAsLong() - steadyClock.getAsLong();
    }

    /** For a node that stores nothing yet: whatever it stores from now on is dated by this clock. */
    public synchronized void assume() {
        confirmed = true;
    }

    public boolean isConfirmed() {
        return confirmedMillis() > 0;
    }

    /** Like {@link #confirmedMillis}, but an {@link #assume assumed} clock does not count: a command's files may be older than the node. */
    public long agreedMillis() {
        return peersAgree.getAsBoolean() ? confirmedMillis() : 0;
    }

    /** The time of day; 0 while it is unconfirmed, so that nothing seems old. */
    public synchronized long confirmedMillis() {
        long wall = wallClock.getAsLong();
        long steady = steadyClock.getAsLong();
        if (Math.abs(wall - steady - offsetMillis) > JUMP_MILLIS) {
            offsetMillis = wall - steady;
            settledAtMillis = steady + SETTLE_MILLIS;
            confirmed = false;
        }
        confirmed = confirmed || (steady >= settledAtMillis && peersAgree.getAsBoolean());
        return confirmed ? wall : 0;
    }
}
