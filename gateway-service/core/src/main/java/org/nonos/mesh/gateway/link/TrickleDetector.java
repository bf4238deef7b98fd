package org.nonos.mesh.gateway.link;

/** Tells from the reads of one link's socket whether its bytes pass a slow line. Times are of the steady clock. */
public final class TrickleDetector {

    /** The rest of a TLS record follows its start at once, unless the line is slower than this or loses a packet. */
    private static final int SLOW_BYTES_PER_MILLI = 40;

    private static final long MIN_PAUSE_MILLIS = 50;

    /** A second slow record within this time shows that the first was no single loss. */
    private static final long CONFIRM_MILLIS = 10_000;

    /** So many bytes between two slow records show a fast line with losses. */
    private static final int MAX_BYTES_BETWEEN = 64 * 1024;

    private static final long REPORT_MILLIS = 1_000;

    private boolean withinRecord;
    private long readAtMillis;
    private long confirmUntilMillis = Long.MIN_VALUE;
    private long bytesBetween;
    private long reportAtMillis = Long.MIN_VALUE;

    /**
     * Returns whether to report a slow line now, which happens at most once a second.
     *
     * @param endsWithinRecord whether the last record of this read is incomplete
     */
    public boolean read(int bytes, boolean endsWithinRecord, long nowMillis) {
        long pauseMillis = nowMillis - readAtMillis;
        boolean slow = withinRecord && pauseMillis >= MIN_PAUSE_MILLIS && bytes < SLOW_BYTES_PER_MILLI * pauseMillis;
        withinRecord = endsWithinRecord;
        readAtMillis = nowMillis;
        bytesBetween += bytes;
        if (!slow) {
            return false;
        }
        boolean due =
                nowMillis < confirmUntilMillis && bytesBetween <= MAX_BYTES_BETWEEN && nowMillis >= reportAtMillis;
        confirmUntilMillis = nowMillis + CONFIRM_MILLIS;
        bytesBetween = 0;
        reportAtMillis = due ? nowMillis + REPORT_MILLIS : reportAtMillis;
        return due;
    }
}
