package org.nonos.mesh.gateway.link;

/** Tells when a link begins to send in bulk after a pause, during which single cells and gossip may have passed. */
public final class BurstDetector {

    /** No more than a stalled socket still accepts. */
    private static final int BURST_BYTES = 32 * 1024;

    private static final long BURST_MILLIS = 500;
    private static final long MIN_PAUSE_MILLIS = 1_000;

    private long countedBytes;
    private long countedSinceMillis;
    private long busyAtMillis;
    private boolean backlogged;

    public BurstDetector(long nowMillis) {
        countedSinceMillis = nowMillis;
        busyAtMillis = nowMillis;
    }

    /**
     * Counts bytes that the socket has accepted.
     *
     * @param moreQueued whether others wait for the socket: the time until it takes them is no pause
     * @return whether these bytes make the first burst after a pause
     */
    public boolean written(int bytes, boolean moreQueued, long nowMillis) {
        if (nowMillis - countedSinceMillis > BURST_MILLIS) {
            countedSinceMillis = nowMillis;
            countedBytes = 0;
        }
        countedBytes += bytes;
        if (countedBytes < BURST_BYTES && !backlogged) {
            return false;
        }
        boolean afterPause = !backlogged && nowMillis - busyAtMillis >= MIN_PAUSE_MILLIS;
        busyAtMillis = nowMillis;
        countedBytes = 0;
        backlogged = moreQueued;
        return afterPause;
    }

    /**
     * Notes that the link holds cells back, or has done so until now, because its socket is slow to send. A stale estimate of the rate
     * could otherwise keep a burst from ever being written.
     *
     * @return whether this begins the first burst after a pause
     */
    public boolean heldBack(long nowMillis) {
        return written(BURST_BYTES, false, nowMillis);
    }
}
