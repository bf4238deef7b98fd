package org.nonos.mesh.routing;

/** Turns the gateway's reports on a circuit's bytes into rates. */
final class CircuitRate {

    /** The gateway reports every 5 s, and also when a stream opens. A shorter span would measure a burst. */
    private static final long MIN_SPAN_MILLIS = 4_000;

    private long bytesIn;
    private long bytesOut;
    private long sinceMillis;

    CircuitRate(long readyAtMillis) {
        this.sinceMillis = readyAtMillis;
    }

    /** Returns the bytes a second of the busier direction since the last result, or 0 while that span is too short. */
    long measure(RoutingInput.CircuitUse use, long steadyMillis) {
        long millis = steadyMillis - sinceMillis;
        if (millis < MIN_SPAN_MILLIS) {
            return 0;
        }
        long bytes = Math.max(use.bytesIn() - bytesIn, use.bytesOut() - bytesOut);
        bytesIn = use.bytesIn();
        bytesOut = use.bytesOut();
        sinceMillis = steadyMillis;
        return 1_000 * bytes / millis;
    }
}
