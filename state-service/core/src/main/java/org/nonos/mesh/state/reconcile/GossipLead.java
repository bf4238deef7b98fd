package org.nonos.mesh.state.reconcile;

/**
 * Postpones reconciliations while gossip brings nearly all records. Roots always differ during a stream, and each reconciliation would
 * only fetch what is on its way. The first one is never postponed, because it shows whether gossip keeps up.
 */
final class GossipLead {
    static final long MAX_PAUSE_MILLIS = 10_000;

    /** Gossip leads while it brings more than this many records for each one that reconciliations bring. */
    private static final int GOSSIPED_PER_LEARNED = 4;

    private static final int MAX_LEAD = 1_024;

    private long lead;
    private long gossipedMillis = Long.MIN_VALUE / 2;
    private long reconciledMillis = Long.MIN_VALUE / 2;

    void gossiped(long nowMillis) {
        // What an earlier stream has gained says nothing about this one.
        long before = nowMillis - gossipedMillis > MAX_PAUSE_MILLIS ? 0 : lead;
        lead = Math.min(MAX_LEAD, before + 1);
        gossipedMillis = nowMillis;
    }

    void reconciled(int learned, long nowMillis) {
        lead = Math.max(-MAX_LEAD, lead - (long) GOSSIPED_PER_LEARNED * learned);
        reconciledMillis = nowMillis;
    }

    /** @param quietMillis is the silence of gossip after which the stream counts as over */
    long notBeforeMillis(long quietMillis) {
        return lead > 0 ? Math.min(gossipedMillis + quietMillis, reconciledMillis + MAX_PAUSE_MILLIS) : Long.MIN_VALUE;
    }
}
