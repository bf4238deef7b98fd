package org.nonos.mesh.state.reconcile;

/**
 * Postpones reconciliations while gossip brings nearly all records. Roots always differ during a stream, and each reconciliation would
 * only fetch what is on its way. The pause doubles while reconciliations fail or bring nothing, so an overloaded mesh makes ever fewer.
 */
final class GossipLead {
    static final long FIRST_PAUSE_MILLIS = 10_000;
    static final long MAX_PAUSE_MILLIS = 60_000;

    /** Gossip leads while it brings more than this many records for each one that reconciliations bring. */
    private static final int GOSSIPED_PER_LEARNED = 4;

    private static final int MAX_LEAD = 1_024;

    /** A stream is over after this silence. Records cross several hops of a large mesh, and a busy one delivers them this far apart. */
    private static final long STREAM_GAP_MILLIS = 10_000;

    private long lead;
    private long pauseMillis = FIRST_PAUSE_MILLIS;
    private long streamBeganMillis = Long.MIN_VALUE / 2;
    private long gossipedMillis = Long.MIN_VALUE / 2;
    private long reconciledMillis = Long.MIN_VALUE / 2;

    void gossiped(long nowMillis) {
        if (nowMillis - gossipedMillis > STREAM_GAP_MILLIS) {
            // What an earlier stream has gained says nothing about this one.
            lead = 0;
            pauseMillis = FIRST_PAUSE_MILLIS;
            streamBeganMillis = nowMillis;
        }
        lead = Math.min(MAX_LEAD, lead + 1);
        gossipedMillis = nowMillis;
    }

    /** A reconciliation that has failed counts as one that has learned nothing. */
    void reconciled(int learned, long nowMillis) {
        lead = Math.max(-MAX_LEAD, lead - (long) GOSSIPED_PER_LEARNED * learned);
        pauseMillis = Math.clamp(learned > 0 ? pauseMillis / 2 : pauseMillis * 2, FIRST_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
        reconciledMillis = nowMillis;
    }

    /**
     * Among few peers, the first reconciliation of a stream is not postponed, because it shows whether gossip keeps up.
     *
     * @param quietMillis is the silence of gossip after which nothing more is expected
     */
    long notBeforeMillis(long quietMillis) {
        return lead > 0 ? Math.min(gossipedMillis + quietMillis, reconciledMillis + pauseMillis) : Long.MIN_VALUE;
    }

    /** Among many peers, the first one waits too, because all nodes of the mesh would begin theirs at once. */
    long notBeforeAmongManyMillis() {
        long pausedUntilMillis = Math.max(reconciledMillis, streamBeganMillis) + pauseMillis;
        return lead > 0 ? Math.min(gossipedMillis + STREAM_GAP_MILLIS, pausedUntilMillis) : Long.MIN_VALUE;
    }
}
