package org.nonos.mesh.state.reconcile;

/**
 * Postpones reconciliations while gossip brings nearly all records. Roots always differ during a stream, and each reconciliation would
 * only fetch what is on its way. The pause doubles while reconciliations fail or bring nothing, so an overloaded mesh makes ever fewer.
 */
final class GossipLead {
    static final long FIRST_PAUSE_MILLIS = 10_000;
    static final long MAX_PAUSE_MILLIS = 60_000;

    /** An overloaded mesh has needed over three minutes to deliver what was under way. */
    static final long PATIENT_PAUSE_MILLIS = 300_000;

    /** In an overloaded mesh, the first record of a stream may reach one node this much later than its peer. */
    private static final long PATIENT_START_MILLIS = 20_000;

    /** An overloaded node may get nothing from gossip for this long. */
    static final long PATIENT_GAP_MILLIS = 40_000;

    /** A peer that has fewer records catches up by itself, and then has more if it has any that this node lacks. */
    private static final long SMALLER_PEER_MILLIS = 600_000;

    /** A peer with so many more records supplies them faster than gossip would, even if a circuit must be built first. */
    static final int FAR_AHEAD = 256;

    /** In a large mesh each reconciliation builds a circuit, whose relays dial further links. */
    private static final long MIN_PAUSE_AMONG_MANY_MILLIS = 30_000;

    /** Gossip leads while it brings more than this many records for each one that reconciliations bring. */
    private static final int GOSSIPED_PER_LEARNED = 4;

    private static final int MAX_LEAD = 1_024;

    /** A stream is over after this silence. Records cross several hops of a large mesh, and a busy one delivers them this far apart. */
    private static final long STREAM_GAP_MILLIS = 10_000;

    /** In a large mesh gossip may have so many records under way that a reconciliation finds first. */
    private static final int RECORDS_UNDER_WAY = 64;

    private long lead;
    private long pauseMillis = FIRST_PAUSE_MILLIS;
    private long pauseIfVainMillis = FIRST_PAUSE_MILLIS;

    /** Counts the records that reconciliations have brought, and that gossip may still deliver. */
    private long unconfirmed;

    private long streamBeganMillis = Long.MIN_VALUE / 2;
    private long gossipedMillis = Long.MIN_VALUE / 2;
    private long reconciledMillis = Long.MIN_VALUE / 2;

    void gossiped(long nowMillis) {
        if (nowMillis - gossipedMillis > STREAM_GAP_MILLIS) {
            // What an earlier stream has gained says nothing about this one.
            lead = 0;
            pauseMillis = FIRST_PAUSE_MILLIS;
            pauseIfVainMillis = FIRST_PAUSE_MILLIS;
            streamBeganMillis = nowMillis;
        }
        lead = Math.min(MAX_LEAD, lead + 1);
        gossipedMillis = nowMillis;
    }

    /** Gossip has delivered a record that is here already. If a reconciliation has brought it, that was needless. */
    void overtaken(long nowMillis) {
        if (unconfirmed > 0) {
            unconfirmed--;
            gossiped(nowMillis);
            lead = Math.min(MAX_LEAD, lead + GOSSIPED_PER_LEARNED);
            pauseMillis = pauseIfVainMillis;
        }
    }

    /** A reconciliation that has failed counts as one that has learned nothing. */
    void reconciled(int learned, long nowMillis) {
        lead = Math.max(-MAX_LEAD, lead - (long) GOSSIPED_PER_LEARNED * learned);
        unconfirmed = Math.min(MAX_LEAD / GOSSIPED_PER_LEARNED, unconfirmed + learned);
        pauseIfVainMillis = Math.min(MAX_PAUSE_MILLIS, pauseMillis * 2);
        pauseMillis = learned > 0 ? Math.max(FIRST_PAUSE_MILLIS, pauseMillis / 2) : pauseIfVainMillis;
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
        long pausedUntilMillis =
                Math.max(reconciledMillis, streamBeganMillis) + Math.max(pauseMillis, MIN_PAUSE_AMONG_MANY_MILLIS);
        return lead > -GOSSIPED_PER_LEARNED * RECORDS_UNDER_WAY
                ? Math.min(gossipedMillis + STREAM_GAP_MILLIS, pausedUntilMillis)
                : Long.MIN_VALUE;
    }

    /**
     * Returns when to ask one of many peers whose trees are growing and not {@linkplain #FAR_AHEAD far ahead}. The difference is then
     * probably what gossip has under way, and a mesh that is merely slow must not build circuits, whose relays dial further links.
     */
    long notBeforeNearPeerMillis(long differsSinceMillis, boolean isSmaller) {
        if (isSmaller) {
            return differsSinceMillis + SMALLER_PEER_MILLIS;
        }
        long pausedUntilMillis = Math.max(reconciledMillis, differsSinceMillis) + PATIENT_PAUSE_MILLIS;
        return Math.max(
                differsSinceMillis + PATIENT_START_MILLIS,
                Math.min(gossipedMillis + PATIENT_GAP_MILLIS, pausedUntilMillis));
    }
}
