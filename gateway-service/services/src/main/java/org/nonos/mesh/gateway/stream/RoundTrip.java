package org.nonos.mesh.gateway.stream;

/** The round trip of one leg, smoothed, and how long an answer may take (RFC 6298 §2). Times in microseconds. */
final class RoundTrip {

    /** Before there was an answer; the same RFC's first version had it so, for paths that nothing is known of. */
    private static final long FIRST_TIMEOUT_MICROS = 3_000_000;

    private long smoothed = Long.MAX_VALUE;
    private long variation;
    private long shortest = Long.MAX_VALUE;
    private long latest;

    void took(long micros) {
        long sample = Math.max(1, micros);
        latest = sample;
        shortest = Math.min(shortest, sample);
        if (smoothed == Long.MAX_VALUE) {
            smoothed = sample;
            variation = sample / 2;
        } else {
            variation = (3 * variation + Math.abs(smoothed - sample)) / 4;
            smoothed = (7 * smoothed + sample) / 8;
        }
    }

    /** {@link Long#MAX_VALUE} before the first. */
    long smoothedMicros() {
        return smoothed;
    }

    /** How much longer than the shortest the latest was. */
    long queueMicros() {
        return Math.max(0, latest - shortest);
    }

    /** 0 before the first. */
    long shortestMicros() {
        return Math.min(latest, shortest);
    }

    long timeoutMicros() {
        return smoothed == Long.MAX_VALUE ? FIRST_TIMEOUT_MICROS : smoothed + 4 * variation;
    }
}
