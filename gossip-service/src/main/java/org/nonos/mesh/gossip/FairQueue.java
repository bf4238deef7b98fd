package org.nonos.mesh.gossip;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Items that wait for verification, one queue per peer, served by deficit round robin over what they cost (Shreedhar
 * and Varghese, 1995): a peer that brings ten times as much waits ten times as long, and the others do not. This node's
 * own items are a peer's like any other. Items that are no longer queued when their turn comes are passed over.
 */
final class FairQueue {

    private static final class Backlog {
        final Optional<NodeId> peer;
        final ArrayDeque<TrackedItem> items = new ArrayDeque<>();
        long deficitUnits;
        boolean served;

        Backlog(Optional<NodeId> peer) {
            this.peer = peer;
        }
    }

    /** Eight proofs from a ring of 64, or one from a ring of 1,024: what one turn of a peer costs the others. */
    static final int QUANTUM_UNITS = 40;

    private final Map<Optional<NodeId>, Backlog> backlogs = new HashMap<>();
    private final ArrayDeque<Backlog> round = new ArrayDeque<>();

    void add(Optional<NodeId> peer, TrackedItem item) {
        Backlog backlog = backlogs.computeIfAbsent(peer, Backlog::new);
        if (backlog.items.isEmpty()) {
            round.addLast(backlog);
        }
        backlog.items.addLast(item);
    }

    /**
     * The next batch, or nothing.
     *
     * @param most items in it, at least 1
     * @param ofOnePeer whether all must be of the same peer
     */
    List<TrackedItem> take(int most, boolean ofOnePeer) {
        List<TrackedItem> batch = new ArrayList<>();
        while (batch.size() < most) {
            Backlog backlog = nextBacklog();
            if (backlog == null) {
                break;
            }
            boolean taken = serve(backlog, most, batch);
            if (taken && ofOnePeer) {
                break;
            }
        }
        return batch;
    }

    /** Gives the backlog at the front its turn, or the rest of it; true when it brought something. */
    private boolean serve(Backlog backlog, int most, List<TrackedItem> batch) {
        int before = batch.size();
        if (!backlog.served) {
            backlog.deficitUnits += QUANTUM_UNITS;
            backlog.served = true;
        }
        for (TrackedItem head = head(backlog);
                head != null && batch.size() < most && head.costUnits <= backlog.deficitUnits;
                head = head(backlog)) {
            backlog.items.removeFirst();
            backlog.deficitUnits -= head.costUnits;
            head.phase = TrackedItem.Phase.VERIFYING;
            batch.add(head);
        }
        TrackedItem left = head(backlog);
        if (left == null || left.costUnits > backlog.deficitUnits) {
            backlog.served = false;
            round.removeFirst();
            round.addLast(backlog);
        }
        return batch.size() > before;
    }

    /** The backlog whose turn it is; backlogs with nothing left go, and take no deficit along. */
    private @Nullable Backlog nextBacklog() {
        while (!round.isEmpty()) {
            Backlog backlog = round.getFirst();
            if (head(backlog) != null) {
                return backlog;
            }
            round.removeFirst();
            backlogs.remove(backlog.peer);
        }
        return null;
    }

    private static @Nullable TrackedItem head(Backlog backlog) {
        while (!backlog.items.isEmpty() && backlog.items.getFirst().phase != TrackedItem.Phase.QUEUED) {
            backlog.items.removeFirst();
        }
        return backlog.items.peekFirst();
    }
}
