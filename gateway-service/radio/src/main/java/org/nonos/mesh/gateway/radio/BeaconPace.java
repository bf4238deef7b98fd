package org.nonos.mesh.gateway.radio;

import java.util.random.RandomGenerator;

/**
 * When a port beacons. As in Trickle (RFC 6206) the interval doubles while nothing is new; the shortest one is what a quarter of the
 * airtime allows, and grows with the stations heard, so that all beacons together take a twentieth of the channel.
 */
final class BeaconPace {

    private static final int CHANNEL_PARTS = 20;
    private static final long LEAST_MILLIS = 10_000;
    private static final long QUIET_MILLIS = 1_800_000;

    private final long airMillis;
    private final long leastMillis;
    private final RandomGenerator random;
    private long sinceMillis;

    /** Which part of the interval to wait. */
    private double draw;

    private int doublings;
    private boolean spoken;

    BeaconPace(long airMillis, double share, RandomGenerator random, long nowMillis) {
        this.airMillis = airMillis;
        this.leastMillis = Math.max(LEAST_MILLIS, (long) (4 * airMillis / share));
        this.random = random;
        this.sinceMillis = nowMillis;
        this.draw = random.nextDouble();
    }

    long intervalMillis(int stations) {
        long shortest = Math.max(leastMillis, (stations + 1L) * airMillis * CHANNEL_PARTS);
        return Math.max(shortest, Math.min(QUIET_MILLIS, shortest << doublings));
    }

    boolean isDue(int stations, long nowMillis) {
        // Where many are switched on together, as after a power cut, most have not been heard yet.
        return nowMillis - sinceMillis >= draw * intervalMillis(spoken ? stations : 3 * stations);
    }

    void sent(long nowMillis) {
        spoken = true;
        sinceMillis = nowMillis;
        draw = 0.5 + random.nextDouble();
        doublings = Math.min(doublings + 1, 8);
    }

    /** A station is new, or does not hear this one. */
    void news() {
        doublings = 0;
    }
}
