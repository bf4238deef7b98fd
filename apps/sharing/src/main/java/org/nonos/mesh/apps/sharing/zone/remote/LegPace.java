package org.nonos.mesh.apps.sharing.zone.remote;

import org.nonos.mesh.apps.sharing.zone.Intervals;

/** How fast a leg of a fetch delivers, and from when it therefore considers another leg late. Not thread-safe. */
final class LegPace {
    /** No younger request is repeated, and no longer silence is tolerated. */
    static final long LATE_MILLIS = 2 * Intervals.SECOND;

    /** A silence counts as a stall when it lasts this many of the idle leg's mean gaps between chunks. */
    private static final int STALL_GAPS = 4;

    /** The weight of a new gap against the mean so far, as in RFC 6298. */
    private static final double SMOOTHING = 0.125;

    private long deliveredAtMillis = Long.MIN_VALUE;
    private long answerMillis;
    private double gapMillis;

    void delivered(long askedAtMillis, long nowMillis) {
        long silentMillis = nowMillis - Math.max(askedAtMillis, deliveredAtMillis);
        gapMillis = gapMillis == 0 ? silentMillis : gapMillis + SMOOTHING * (silentMillis - gapMillis);
        answerMillis = nowMillis - askedAtMillis;
        deliveredAtMillis = nowMillis;
    }

    /** Returns whether the leg has delivered, with a mean gap below this time. */
    boolean deliversWithin(long millis) {
        return deliveredAtMillis != Long.MIN_VALUE && gapMillis < millis;
    }

    long deliveredAtMillis() {
        return deliveredAtMillis;
    }

    /**
     * When this leg should repeat a request that another leg has open. On a slow line every request is old, because it
     * waits behind the others. So the other leg must also be silent, or take twice as long as this one did.
     */
    long lateAtMillis(LegPace other, long askedAtMillis) {
        long silentAtMillis = Math.max(askedAtMillis, other.deliveredAtMillis)
                + Math.min(LATE_MILLIS, Math.round(STALL_GAPS * gapMillis));
        return Math.max(askedAtMillis + LATE_MILLIS, Math.min(silentAtMillis, askedAtMillis + 2 * answerMillis));
    }
}
