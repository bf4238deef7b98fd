package org.nonos.mesh.gateway.link;

/** Judges a link by how fast its socket takes what is written. It is for the link's thread, and times are of the steady clock. */
public final class WritePace {

    /** A socket and one batch of cells hold about 190 kB, so only a fast line takes this much within a window. */
    private static final int FAST_BYTES = 256 * 1024;

    private static final long WINDOW_MILLIS = 2_000;
    private static final long SLOW_WRITE_MILLIS = 2_000;

    private long windowEndsMillis = Long.MIN_VALUE;
    private long windowBytes;
    private long fastUntilMillis = Long.MIN_VALUE;
    private boolean slow;

    /** @param waitedMillis how long the write has waited for the socket */
    public void written(int bytes, long waitedMillis, long nowMillis) {
        if (nowMillis >= windowEndsMillis) {
            windowEndsMillis = nowMillis + WINDOW_MILLIS;
            windowBytes = 0;
            slow = false;
        }
        windowBytes += bytes;
        slow |= waitedMillis >= SLOW_WRITE_MILLIS;
        if (windowBytes >= FAST_BYTES) {
            fastUntilMillis = windowEndsMillis + WINDOW_MILLIS;
            slow = false;
        }
    }

    /** Returns whether the line has just shown that it is fast. */
    public boolean isFast(long nowMillis) {
        return nowMillis < fastUntilMillis;
    }

    /** Returns whether the latest writes have waited long, but were taken. */
    public boolean isSlow() {
        return slow;
    }
}
