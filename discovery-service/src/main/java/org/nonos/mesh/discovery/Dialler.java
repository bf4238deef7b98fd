package org.nonos.mesh.discovery;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.nonos.mesh.discovery.DiscoveryEffect.Count;
import org.nonos.mesh.discovery.DiscoveryEffect.Dial;
import org.nonos.mesh.discovery.DiscoveryEffect.Tally;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;

/** Has the gateway dial whom the {@link DialPlanner} chooses, out of those that are known or remembered. */
final class Dialler {

    /** Planning may look at the whole table, so a flood of news must not make it happen for each of them. */
    static final long PLAN_EVERY_MILLIS = 50;

    private final DialPlanner dials;
    private final RecordTable table;
    private final RememberedPeers remembered;
    private final RandomGenerator random;
    private final DiallablePeers diallable;
    private Set<NodeId> retired = Set.of();
    private boolean replan;
    private long lastPlanMillis = Long.MIN_VALUE / 2;

    Dialler(
            DialPlanner dials,
            RecordTable table,
            RememberedPeers remembered,
            DiallablePeers diallable,
            RandomGenerator random) {
        this.diallable = diallable;
        this.random = random;
        this.dials = dials;
        this.table = table;
        this.remembered = remembered;
    }

    /** Returns whether the node is not retired, has an address, and is not being dialled already. */
    boolean canDial(NodeId peer) {
        return !retired.contains(peer)
                && !dials.isPending(peer)
                && !endpoints(peer).isEmpty();
    }

    /** Replaces the set of retired members. */
    void retire(Set<NodeId> nodes) {
        for (NodeId node : nodes) {
            if (!retired.contains(node) && dials.link(node) == null) {
                dials.forget(node);
                Optional.ofNullable(table.get(node)).ifPresent(KnownNode::markAbsent);
            }
        }
        retired = Set.copyOf(nodes);
        replan();
    }

    /** Returns whether there has been no sign of the node since its link ended. A failed dial then says nothing about this node's network. */
    boolean hasLeft(NodeId peer) {
        KnownNode node = table.get(peer);
        return (node == null || node.isAbsent()) && !dials.isInvited(peer);
    }

    /** Something has changed about whom to dial. */
    void replan() {
        replan = true;
    }

    long nextMillis(long nowMillis) {
        long due = replan ? nowMillis : dials.nextMillis(nowMillis);
        return Math.max(due, lastPlanMillis + PLAN_EVERY_MILLIS);
    }

    void work(long nowMillis, Effects<DiscoveryEffect> out) {
        if (nowMillis < nextMillis(nowMillis)) {
            return;
        }
        replan = false;
        lastPlanMillis = nowMillis;
        for (NodeId peer : dials.plan(nowMillis, table.isLargeMesh(), this::candidates)) {
            List<String> endpoints = endpoints(peer);
            // A node whose addresses are all private to another network is dialled at none, and that failure leads to a
            // punch.
            if (endpoints.isEmpty() && table.get(peer) == null) {
                dials.failed(peer, nowMillis);
            } else {
                if (!hasLeft(peer)) {
                    out.add(new Count(Tally.DIAL));
                }
                out.add(new Dial(
                        peer,
                        endpoints,
                        endpoints.stream().filter(diallable::isNamed).toList()));
            }
        }
    }

    private List<DialPlanner.Candidate> candidates() {
        List<DialPlanner.Candidate> candidates = new ArrayList<>();
        Set<NodeId> drawn =
                new HashSet<>(dials.takesAny() ? table.verified().drawOnePerNetwork(_ -> true, random) : List.of());
        for (KnownNode node : worthALook()) {
            if (node.listens()) {
                candidates.add(new DialPlanner.Candidate(
                        node.id,
                        node.bucket,
                        node.record() == null,
                        node.isOnlyInOverlay(),
                        !drawn.isEmpty() && (drawn.contains(node.id) || node.heardByBeacon())));
            }
        }
        Stream.concat(
                        remembered.all().stream()
                                .filter(peer -> !peer.endpoints().isEmpty())
                                .map(RememberedPeer::node),
                        diallable.all().stream()
                                .filter(peer -> !diallable.named(peer).isEmpty()))
                .distinct()
                .filter(peer -> table.get(peer) == null)
                .forEach(peer -> candidates.add(new DialPlanner.Candidate(peer, "remembered", true)));
        candidates.removeIf(it -> retired.contains(it.node()) && hasLeft(it.node()));
        return candidates;
    }

    /** Most plans in a large mesh are probes. Only a node that was heard by beacon can be in the table and unheard. */
    private Collection<KnownNode> worthALook() {
        return !table.isLargeMesh() || dials.takesAny() || table.heardByBeacon() > 0
                ? table.all()
                : dials.sought().stream()
                        .map(table::get)
                        .filter(Objects::nonNull)
                        .toList();
    }

    /** The host names of an invitation are always among these, because every address that was learnt since may have changed. */
    private List<String> endpoints(NodeId peer) {
        KnownNode node = table.get(peer);
        List<String> endpoints = node == null ? List.of() : node.dialEndpoints();
        RememberedPeer kept = remembered.get(peer);
        List<String> learnt = endpoints.isEmpty() && kept != null ? kept.dialEndpoints() : endpoints;
        List<String> named = diallable.named(peer);
        return learnt.containsAll(named)
                ? learnt
                : Stream.concat(named.stream(), learnt.stream())
                        .distinct()
                        .limit(KnownNode.MAX_DIAL_ENDPOINTS)
                        .toList();
    }
}
