package org.nonos.mesh.state.reconcile;

import org.nonos.mesh.state.api.Timing;

/**
 * When a node with many peers tells some of them its roots, and how many. It waits until gossip has brought everybody
 * the same, since roots that differ cost the peer a circuit.
 */
final class AnnouncementRounds {

    static final int PEERS = 2;

    /** What gossip did not bring here, it has probably not brought to the peers either. */
    static final int PEERS_AFTER_LEARNING = 6;

    private final Timing timing;
    private long lastMillis = Long.MIN_VALUE / 2;
    private long firstChangeMillis;
    private long lastChangeMillis;
    private boolean changed;
    private boolean learned;

    AnnouncementRounds(Timing timing) {
        this.timing = timing;
    }

    void changed(long nowMillis) {
        firstChangeMillis = changed ? firstChangeMillis : nowMillis;
        lastChangeMillis = nowMillis;
        changed = true;
    }

    /** A reconciliation has brought something. */
    void learned() {
        learned = true;
    }

    long dueMillis() {
        if (learned) {
            return lastMillis + timing.rootsChangedMillis();
        }
        long idle = timing.rootsIdleMillis();
        if (!changed) {
            return lastMillis + Math.max(idle, RootAnnouncer.LONGEST_GAP_MILLIS);
        }
        long stillMillis = Math.min(lastChangeMillis + timing.rootsChangedMillis(), firstChangeMillis + idle);
        return Math.max(stillMillis, lastMillis + idle);
    }

    /** How many peers to tell now. */
    int take(long nowMillis) {
        if (nowMillis < dueMillis()) {
            return 0;
        }
        int peers = learned ? PEERS_AFTER_LEARNING : PEERS;
        lastMillis = nowMillis;
        changed = false;
        learned = false;
        return peers;
    }
}
