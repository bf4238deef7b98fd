package org.nonos.mesh.routing.topology;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Finds out which of the known nodes are there. Records outlast their nodes by up to a day, and anybody can sign one. A mesh with
 * enough relays does not depend on them; in any other, a node counts while links lead to it or its roll entry holds up.
 */
public final class Presence {
    /** From so many relays on, paths and directories can do with the roll alone. */
    public static final int ENOUGH_RELAYS = 8;
    /** Full paths through guards alone need so many peers, each with more edges than that. */
    private static final int MIN_HUBS = 3;

    private final Nodes nodes;
    private final Roll roll;
    private final TopologyTable topology;
    private final int smallMeshNodes;

    public Presence(Nodes nodes, Roll roll, TopologyTable topology, int smallMeshNodes) {
        this.nodes = nodes;
        this.roll = roll;
        this.topology = topology;
        this.smallMeshNodes = smallMeshNodes;
    }

    /** Tells {@link Nodes} the result. */
    public void update(Clocks clocks) {
        nodes.unconfirmedRelays(List.of());
        long relays = Stream.concat(
                        nodes.linked().stream(), nodes.all().stream().filter(node -> !node.linked()))
                .filter(node -> node.isListedRelay() && hasSoundEntry(node))
                .limit(ENOUGH_RELAYS)
                .count();
        if (relays == ENOUGH_RELAYS && nodes.hops() + 1 >= smallMeshNodes) {
            nodes.presence(Set.of(), false, false);
            return;
        }
        long hubs = nodes.linked().stream()
                .filter(peer ->
                        topology.neighbours(peer.id(), clocks.wallMillis()).size() > MIN_HUBS)
                .limit(MIN_HUBS)
                .count();
        // A mesh within an overlay has no roll, however large it is.
        nodes.presence(absent(clocks), true, hubs < MIN_HUBS && roll.size() > 0);
    }

    /** An address is believed until it can be judged, so that no node begins with a small mesh's weaker paths. */
    private boolean hasSoundEntry(Relay node) {
        return node.line()
                .filter(line -> node.linked()
                        || (!node.isUnanswering()
                                && (roll.isProven(line) || node.scope() == AddressScope.LOCAL || !nodes.hasChecked())))
                .isPresent();
    }

    private Set<NodeId> absent(Clocks clocks) {
        long nowMillis = clocks.wallMillis();
        if (nodes.linked().stream().noneMatch(peer -> topology.hasFresh(peer.id(), nowMillis))) {
            return Set.of();
        }
        Set<NodeId> byLinks = reached(Relay::linked, nowMillis);
        nodes.unconfirmedRelays(nodes.all().stream()
                .filter(node -> node.isListedRelay() && hasSoundEntry(node) && !byLinks.contains(node.id()))
                .map(Relay::id)
                .toList());
        Set<NodeId> reached = reached(node -> node.linked() || hasSoundEntry(node), nowMillis);
        boolean isSmallMesh = nodes.hops() + 1 < smallMeshNodes;
        Set<NodeId> absent = new HashSet<>();
        for (Relay node : nodes.all()) {
            if (node.isHop() && !node.isGuest()) {
                node.knownSinceMillis = Math.min(node.knownSinceMillis, clocks.steadyMillis());
                if (!reached.contains(node.id()) && !(isSmallMesh && node.isNewcomer(clocks.steadyMillis()))) {
                    absent.add(node.id());
                }
            }
        }
        return Set.copyOf(absent);
    }

    /** One end's word is enough for an edge here: the other's list may be on its way, or it signs none. */
    private Set<NodeId> reached(Predicate<Relay> first, long nowMillis) {
        Set<NodeId> reached = new HashSet<>(Set.of(nodes.own().id()));
        Queue<NodeId> open =
                nodes.all().stream().filter(first).map(Relay::id).collect(Collectors.toCollection(ArrayDeque::new));
        while (!open.isEmpty()) {
            NodeId next = open.remove();
            if (reached.add(next)) {
                topology.named(next, nowMillis).stream()
                        .filter(id -> nodes.find(id).isPresent())
                        .forEach(open::add);
            }
        }
        return reached;
    }
}
