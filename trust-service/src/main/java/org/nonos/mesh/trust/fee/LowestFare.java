package org.nonos.mesh.trust.fee;

import org.nonos.mesh.protocol.fee.Fares;

/**
 * The fare from which this node gives precedence, where the operator has set none: one more when paid cells have had to wait in
 * a tenth of an hour's seconds, one less after a day in which none did.
 */
final class LowestFare {

    private static final long HOUR_MILLIS = 3_600_000;
    private static final long DAY_MILLIS = 24 * HOUR_MILLIS;
    private static final int CONGESTED_SECONDS = 360;
    private static final String FARE = "lowest-fare";
    private static final String CALM_SINCE = "calm-since";

    private final int fixed;
    private int fare;
    private long calmSinceMillis;
    private long hour;
    private long lastSecond;
    private int seconds;

    /** @param fixed 0: none */
    LowestFare(int fixed, StoredNumbers stored) {
        this.fixed = fixed;
        this.fare = Math.clamp(stored.get(FARE, 1), 1, Fares.HIGHEST);
        this.calmSinceMillis = stored.get(CALM_SINCE, 0);
    }

    int get() {
        return fixed > 0 ? fixed : fare;
    }

    void congested(FeeStep step) {
        long second = step.believedMillis / 1_000;
        if (hour != step.believedMillis / HOUR_MILLIS) {
            hour = step.believedMillis / HOUR_MILLIS;
            seconds = 0;
        }
        if (second != lastSecond) {
            lastSecond = second;
            set(++seconds == CONGESTED_SECONDS ? fare + 1 : fare, step);
        }
    }

    /** Now and then. */
    void look(FeeStep step) {
        if (fare > 1 && Math.abs(step.believedMillis - calmSinceMillis) >= DAY_MILLIS) {
            set(fare - 1, step);
        }
    }

    private void set(int next, FeeStep step) {
        fare = Math.min(next, Fares.HIGHEST);
        calmSinceMillis = step.believedMillis;
        step.write(StoredNumbers.row(FARE, fare));
        step.write(StoredNumbers.row(CALM_SINCE, calmSinceMillis));
    }
}
