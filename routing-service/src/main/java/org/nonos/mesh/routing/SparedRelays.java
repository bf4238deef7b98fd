package org.nonos.mesh.routing;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.routing.path.ShortPathRule;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;

/**
 * Knows the members of a closed mesh that have a slow line, so that paths leave them out where an equally long one remains. An open mesh
 * spares nobody, because a guard could steer paths there by making the relays behind it look slow.
 */
final class SparedRelays {

    private static final int MAX_PEERS = 256;

    /** A slow node is spared for the lifetime of a circuit. */
    private static final long SPARED_MILLIS = 600_000;

    private record Delay(NodeId hop, long atMillis) {}

    private final Nodes nodes;
    private final ShortPathRule rule;
    private final Map<NodeId, Long> trickledAtMillis = new BoundedMap<>(MAX_PEERS);

    /** Holds the relay that last answered a handshake late. Earlier ones are forgotten, because all relays answer late if this node's own line is slow. */
    private Optional<Delay> latest = Optional.empty();

    SparedRelays(Nodes nodes, ShortPathRule rule) {
        this.nodes = nodes;
        this.rule = rule;
    }

    void trickles(NodeId peer, long steadyMillis) {
        trickledAtMillis.put(peer, steadyMillis);
    }

    /** Notes the first hop of a build that has answered late or not at all. The hops behind it are late too, which says nothing about them. */
    void delayedBuild(NodeId hop, long steadyMillis) {
        latest = Optional.of(new Delay(hop, steadyMillis));
    }

    void answeredQuickly(NodeId hop) {
        trickledAtMillis.remove(hop);
        latest = latest.filter(it -> !it.hop().equals(hop));
    }

    /** Returns the peers whose links trickle, or none if most links do, because this node's own line is the slow one then. */
    Set<NodeId> slowPeers(long steadyMillis) {
        if (!rule.isClosed() || trickledAtMillis.isEmpty()) {
            return Set.of();
        }
        trickledAtMillis.values().removeIf(atMillis -> steadyMillis - atMillis >= SPARED_MILLIS);
        Set<NodeId> slow = nodes.linkedMembers()
                .map(Relay::id)
                .filter(trickledAtMillis::containsKey)
                .collect(Collectors.toSet());
        return 2L * slow.size() <= nodes.linkedMembers().count() ? slow : Set.of();
    }

    /** Returns the relays that a new path to this destination should leave out. */
    Set<NodeId> onWayTo(NodeId destination, long steadyMillis) {
        Set<NodeId> spared = new HashSet<>(slowPeers(steadyMillis));
        if (spared.isEmpty() && rule.isClosed()) {
            latest.filter(it -> steadyMillis - it.atMillis() < SPARED_MILLIS).ifPresent(it -> spared.add(it.hop()));
        }
        spared.remove(destination);
        return spared;
    }
}
