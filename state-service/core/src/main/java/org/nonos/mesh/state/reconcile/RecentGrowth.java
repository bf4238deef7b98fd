package org.nonos.mesh.state.reconcile;

/** Measures by how many records the trees have grown within the last two to four minutes. */
final class RecentGrowth {

    private static final long PERIOD_MILLIS = 120_000;

    private long size = -1;
    private long olderSize;
    private long newerSize;
    private long newerAtMillis;

    void update(long records, long nowMillis) {
        if (size < 0) {
            size = records;
            olderSize = records;
            newerSize = records;
            newerAtMillis = nowMillis;
        }
        long periods = (nowMillis - newerAtMillis) / PERIOD_MILLIS;
        if (periods > 0) {
            olderSize = periods > 1 ? size : newerSize;
            newerSize = size;
            newerAtMillis = nowMillis;
        }
        size = records;
    }

    long size() {
        return size;
    }

    long grownBy() {
        return size - olderSize;
    }
}
