package org.nonos.mesh.state.message;

/** Decides when the core hears of an answer that has only partly arrived. On a fast line that never happens. */
public final class ProgressReports {

    private static final long REPORT_MILLIS = 250;

    private long dueAtMillis = Long.MAX_VALUE;
    private int reportedBytes;

    /**
     * Takes the state of a stream after more of its bytes have arrived, and returns how many to report, or 0.
     *
     * @param finishedAny whether those bytes have completed a message
     */
    public int arrived(boolean finishedAny, int unfinishedBytes, long nowMillis) {
        if (finishedAny || dueAtMillis == Long.MAX_VALUE) {
            dueAtMillis = unfinishedBytes == 0 ? Long.MAX_VALUE : nowMillis + REPORT_MILLIS;
            reportedBytes = 0;
        }
        if (nowMillis < dueAtMillis) {
            return 0;
        }
        int fresh = unfinishedBytes - reportedBytes;
        reportedBytes = unfinishedBytes;
        dueAtMillis = nowMillis + REPORT_MILLIS;
        return fresh;
    }
}
