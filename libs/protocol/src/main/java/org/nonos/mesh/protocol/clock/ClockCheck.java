package org.nonos.mesh.protocol.clock;

import java.time.Instant;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.nonos.mesh.protocol.core.Clocks;

/**
 * Says whether the time of day may be acted on. It is unconfirmed after a start and after a jump, until peers agree with it. Meanwhile
 * nothing is deleted or renewed because of the date that the clock shows. Any thread may use this class.
 */
public final class ClockCheck {
    /** A clock has jumped if it moves by more than this against the steady clock. Peers agree with it if they differ by less. */
    public static final long TOLERANCE_MILLIS = 3_600_000;

    /** Links outlast a jump, and what was measured on them is discarded within this time. */
    static final long SETTLE_MILLIS = 30_000;

    private static final long EARLIEST_MILLIS =
            Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();

    private final LongSupplier wallClock;
    private final LongSupplier steadyClock;
    private final BooleanSupplier peersAgree;
    private long offsetMillis;
    private long doubtedMillis;
    private long settledAtMillis = Long.MIN_VALUE;
    private boolean agreed;
    private boolean assumed;

    public ClockCheck(LongSupplier wallClock, LongSupplier steadyClock, BooleanSupplier peersAgree) {
        this.wallClock = wallClock;
        this.steadyClock = steadyClock;
        this.peersAgree = peersAgree;
        this.offsetMillis = wallClock.getAsLong() - steadyClock.getAsLong();
    }

    /**
     * Returns whether that time is older than this software. After a power cut, all devices without a clock battery show such a time, so
     * their agreement must not count.
     */
    public static boolean isUnset(long wallMillis) {
        return wallMillis < EARLIEST_MILLIS;
    }

    /** Returns whether peers have agreed with the clock that gave this reading, and it has not jumped since. */
    public synchronized boolean confirms(Clocks reading) {
        long steadyMillis = reading.steadyMillis();
        if (Math.abs(reading.wallMillis() - steadyMillis - offsetMillis) > TOLERANCE_MILLIS) {
            doubtedMillis += reading.wallMillis() - steadyMillis - offsetMillis;
            offsetMillis = reading.wallMillis() - steadyMillis;
            settledAtMillis = steadyMillis + SETTLE_MILLIS;
            agreed = false;
            assumed = false;
        }
        agreed = agreed || (steadyMillis >= settledAtMillis && peersAgree.getAsBoolean());
        doubtedMillis = agreed ? 0 : doubtedMillis;
        return agreed;
    }

    /**
     * Lets {@link #confirmedMillis} do without peers until the clock jumps. This is for a node that has no zones yet, because this clock
     * dates all that it gets.
     */
    public synchronized void assume() {
        assumed = true;
    }

    public boolean isConfirmed() {
        return confirmedMillis() > 0;
    }

    /** Returns the time of day, or 0 while it is neither confirmed nor {@linkplain #assume assumed}, so that nothing seems old. */
    public synchronized long confirmedMillis() {
        Clocks now = read();
        return agreed || assumed ? now.wallMillis() : 0;
    }

    /** Returns the time of day if peers agree with it at this moment, and otherwise 0. A command's files may be older than the node. */
    public synchronized long agreedMillis() {
        Clocks now = read();
        return agreed && peersAgree.getAsBoolean() ? now.wallMillis() : 0;
    }

    /** Reads the two clocks that this check watches. The reading doubts only the jumps of this run, and a {@link StoreClock} sees the others. */
    public synchronized Clocks read() {
        Clocks now = new Clocks(wallClock.getAsLong(), 1_000 * steadyClock.getAsLong());
        confirms(now);
        return without(doubtedMillis, now);
    }

    /** A jump that has set an unset clock is believed, because the time before it is certainly wrong. */
    static Clocks without(long jumpMillis, Clocks reading) {
        long believedMillis = reading.wallMillis() - jumpMillis;
        return isUnset(believedMillis)
                ? reading
                : new Clocks(reading.wallMillis(), reading.steadyMicros(), believedMillis);
    }
}
