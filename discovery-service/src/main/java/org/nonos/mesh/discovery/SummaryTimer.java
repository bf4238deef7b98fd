package org.nonos.mesh.discovery;

/** When to compare tables with a peer: often while a small mesh is settling and after news, and ever more rarely in a quiet mesh. */
final class SummaryTimer {

    static final long SHORTEST_MILLIS = 30_000;

    static final long LONGEST_MILLIS = 600_000;

    /** In this time each record is compared once, however many summaries the table needs. A renewal has twelve hours to spread. */
    static final long ROUND_MILLIS = 2_400_000;

    /** In a small mesh a renewal has only an hour to spread. */
    static final long LONGEST_IN_SMALL_MESH_MILLIS = 240_000;

    private static final int BACK_OFF = 4;

    private final RecordTable table;
    private long gapMillis = SHORTEST_MILLIS;
    private long nextMillis = Long.MAX_VALUE;

    SummaryTimer(RecordTable table) {
        this.table = table;
    }

    /** Tables may differ in something that matters. */
    void hurry(long nowMillis) {
        gapMillis = SHORTEST_MILLIS;
        nextMillis = Math.min(nextMillis, nowMillis + gapMillis);
    }

    boolean due(long nowMillis) {
        boolean settling = table.isSettling(nowMillis);
        if (settling && gapMillis > SHORTEST_MILLIS) {
            hurry(nowMillis);
        }
        if (nowMillis < nextMillis) {
            return false;
        }
        long longestMillis = table.isLargeMesh()
                ? Math.min(LONGEST_MILLIS, ROUND_MILLIS / Math.ceilDiv(table.size(), ExchangeMessage.MAX_SUMMARY))
                : settling ? SHORTEST_MILLIS : LONGEST_IN_SMALL_MESH_MILLIS;
        gapMillis = Math.max(SHORTEST_MILLIS, Math.min(BACK_OFF * gapMillis, longestMillis));
        nextMillis = nowMillis + gapMillis;
        return true;
    }

    long nextMillis() {
        return nextMillis;
    }
}
