package org.nonos.mesh.routing.path;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.routing.topology.AddressScope;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;

/** Draws a door among the relays on the roll, by capped weight. Doors are published, so the private tally has no say. */
public final class DoorChoice {

    private final Nodes nodes;
    private final Weights weights;
    private final FirstHops guards;
    private final CappedDraw draw;

    public DoorChoice(Nodes nodes, Weights weights, FirstHops guards, PathPolicy policy, RandomGenerator random) {
        this.nodes = nodes;
        this.weights = weights;
        this.guards = guards;
        this.draw = new CappedDraw(policy, random);
    }

    public static boolean serves(Relay node) {
        return node.isListedRelay() && node.isPresent() && PathChooser.canServe(node);
    }

    /** Never a guard, for doors are public. If possible one that all can dial, that is linked, and in another network. */
    public Optional<NodeId> beside(Collection<NodeId> doors, long nowMillis) {
        List<NodeId> secret = guards.inOrder(nowMillis);
        List<Relay> open = nodes.all().stream()
                .filter(node -> serves(node) && !doors.contains(node.id()) && !secret.contains(node.id()))
                .toList();
        if (open.isEmpty()) {
            return Optional.empty();
        }
        open = CappedDraw.preferring(open, Relay::isVerified);
        open = CappedDraw.preferring(open, node -> node.scope() == AddressScope.IPV4);
        open = CappedDraw.preferring(open, Relay::linked);
        open = CappedDraw.preferring(
                open,
                node -> doors.stream()
                        .flatMap(door -> nodes.find(door).stream())
                        .allMatch(door -> PathChooser.networksDiffer(node, door)));
        weights.refresh(nowMillis);
        return Optional.of(
                open.get(draw.pick(open, weights::ofPublic, weights.branches())).id());
    }
}
