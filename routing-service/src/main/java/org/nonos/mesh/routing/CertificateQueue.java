package org.nonos.mesh.routing;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.retry.Backoff;

/** The nodes whose certificates are missing, in the order in which this node heard of them. Times are those of the steady clock. */
final class CertificateQueue {

    /** Each miss counts twice, so the pauses grow fourfold. Nodes of release 0.6.0 have no certificate, and cost a request an hour. */
    private static final Backoff RETRIES = new Backoff(1_000, 3_600_000);

    private static final int MAX_SEARCHED = 64;
    /** After this any peer may be asked, so that a peer that offers everything and answers slowly does not set the pace. */
    private static final long OFFERER_MILLIS = 2_000;

    private final Map<NodeId, Wanted> byNode = new HashMap<>();
    /** Holds all that no peer is being asked for. */
    private final NavigableSet<Wanted> waiting = new TreeSet<>(
            Comparator.comparingLong((Wanted it) -> it.dueAtMillis).thenComparingLong(it -> it.order));

    private long nextOrder;

    private static final class Wanted {
        final NodeId node;
        final long order;
        long dueAtMillis;
        int misses;

        @Nullable
        NodeId offeredBy;

        @Nullable
        NodeId missedAt;
        /** After a false offer another peer is asked first, so that false offers cannot keep a certificate away. */
        boolean ignoresOffers;

        Wanted(NodeId node, long order) {
            this.node = node;
            this.order = order;
        }

        boolean suits(NodeId peer, Set<NodeId> peers, long nowMillis) {
            return offeredBy != null && peers.contains(offeredBy) && nowMillis - dueAtMillis < OFFERER_MILLIS
                    ? peer.equals(offeredBy)
                    : peers.size() == 1 || !peer.equals(missedAt);
        }
    }

    /** Changes nothing for a node that is wanted already. */
    void add(NodeId node, long dueAtMillis) {
        if (!byNode.containsKey(node)) {
            Wanted wanted = new Wanted(node, nextOrder++);
            byNode.put(node, wanted);
            schedule(wanted, dueAtMillis);
        }
    }

    void offered(NodeId node, NodeId peer, long nowMillis) {
        add(node, nowMillis);
        Wanted wanted = byNode.get(node);
        if (wanted != null && wanted.offeredBy == null && !wanted.ignoresOffers) {
            wanted.offeredBy = peer;
            if (waiting.remove(wanted)) {
                schedule(wanted, Math.min(wanted.dueAtMillis, nowMillis));
            }
        }
    }

    /** Returns the nodes to ask this one of the peers for. Each must come back by {@link #missed}, {@link #postpone} or {@link #remove}. */
    List<NodeId> take(NodeId peer, Set<NodeId> peers, int max, long nowMillis) {
        List<Wanted> taken = waiting.stream()
                .limit(MAX_SEARCHED)
                .filter(it -> it.dueAtMillis <= nowMillis && it.suits(peer, peers, nowMillis))
                .limit(max)
                .toList();
        taken.forEach(waiting::remove);
        return taken.stream().map(it -> it.node).toList();
    }

    void missed(NodeId node, NodeId peer, long nowMillis) {
        Wanted wanted = byNode.get(node);
        if (wanted == null) {
            return;
        }
        wanted.missedAt = peer;
        wanted.ignoresOffers = peer.equals(wanted.offeredBy);
        if (wanted.offeredBy == null) {
            postpone(node, nowMillis);
        } else {
            schedule(wanted, nowMillis);
            wanted.offeredBy = wanted.ignoresOffers ? null : wanted.offeredBy;
        }
    }

    /** The node is asked for again after a pause, unless it is removed meanwhile. */
    void postpone(NodeId node, long nowMillis) {
        Wanted wanted = byNode.get(node);
        if (wanted != null) {
            wanted.offeredBy = null;
            schedule(wanted, nowMillis + RETRIES.pauseMillis(2 * wanted.misses++));
        }
    }

    private void schedule(Wanted wanted, long dueAtMillis) {
        waiting.remove(wanted);
        wanted.dueAtMillis = dueAtMillis;
        waiting.add(wanted);
    }

    void remove(NodeId node) {
        Wanted wanted = byNode.remove(node);
        if (wanted != null) {
            waiting.remove(wanted);
        }
    }

    List<NodeId> nodes() {
        return List.copyOf(byNode.keySet());
    }

    int size() {
        return byNode.size();
    }

    long dueAtMillis() {
        return waiting.isEmpty() ? Long.MAX_VALUE : waiting.first().dueAtMillis;
    }
}
