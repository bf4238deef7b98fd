package org.nonos.mesh.state.reconcile;

/**
 * How often a node with many peers begins to reconcile. They mostly have the same for it, so one gets a head start; and in
 * a busy mesh some roots always differ, so after a few it begins two a minute.
 */
final class ReconciliationPace {

    static final long STEADY_GAP_MILLIS = 30_000;
    static final int BURST = 6;

    private static final long HEAD_START_MILLIS = 5_000;

    /** More than gossip has on its way: the node is catching up, and that is not counted. */
    private static final int MANY_RECORDS = 64;

    private long lastMillis = Long.MIN_VALUE / 2;
    private long paidAtMillis = Long.MIN_VALUE / 2;

    long notBeforeMillis() {
        return Math.max(lastMillis + HEAD_START_MILLIS, paidAtMillis - (BURST - 1) * STEADY_GAP_MILLIS);
    }

    void begun(long nowMillis) {
        lastMillis = nowMillis;
        paidAtMillis = Math.max(paidAtMillis, nowMillis) + STEADY_GAP_MILLIS;
    }

    void ended(int learned) {
        if (learned >= MANY_RECORDS) {
            paidAtMillis -= STEADY_GAP_MILLIS;
        }
    }
}
