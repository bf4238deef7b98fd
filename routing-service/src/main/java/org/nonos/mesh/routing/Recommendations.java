package org.nonos.mesh.routing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.bound.TokenBuckets;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.protocol.topology.VerifiedNodes;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;
import org.nonos.mesh.routing.topology.Roll;
import org.nonos.mesh.routing.topology.Subnet;

/**
 * Peers tell each other which lines have passed their checks. That decides only what is checked first: among thousands of forged lines
 * a node would not find the true ones, and a full roll would not hold them.
 */
final class Recommendations {
    private static final long BATCH_MILLIS = 5_000;
    private static final long ASK_MILLIS = 3_600_000;
    private static final int FIRST_PEERS = 3;
    private static final int MAX_LINES = 4_096;
    private static final int MAX_ASKING = 1_024;

    private final Roll roll;
    private final Nodes nodes;
    private final AddressChecker checker;
    private final RandomGenerator random;
    private final Map<NodeId, RollLine> untold = new NewestMap<>(RollMessage.Slices.MOST_LINES);
    private final Set<NodeId> asked = Collections.newSetFromMap(new NewestMap<>(FIRST_PEERS));
    private final TokenBuckets<Optional<Subnet>> answers = new TokenBuckets<>(1.0 / 60, 8, MAX_ASKING);
    private long tellAtMillis = Long.MIN_VALUE;
    private long askAtMillis = Long.MIN_VALUE;

    Recommendations(Roll roll, Nodes nodes, AddressChecker checker, RandomGenerator random) {
        this.roll = roll;
        this.nodes = nodes;
        this.checker = checker;
        this.random = random;
    }

    /** A line that has just passed, or this node's own. */
    void add(RollLine line) {
        untold.put(line.node(), line);
    }

    void tick(long steadyMillis, Effects<RoutingEffect> out) {
        if (steadyMillis < Math.min(dueAtMillis(), askAtMillis) && asked.size() >= FIRST_PEERS) {
            return;
        }
        List<NodeId> peers = nodes.linked().stream()
                .filter(Relay::isHop)
                .map(Relay::id)
                .collect(Collectors.toCollection(ArrayList::new));
        if (!untold.isEmpty() && steadyMillis >= tellAtMillis) {
            tellAtMillis = steadyMillis + BATCH_MILLIS;
            tell(peers, untold.values().stream(), out);
            untold.clear();
        }
        if (asked.size() < FIRST_PEERS) {
            peers.removeAll(asked);
        }
        if (!peers.isEmpty() && (asked.size() < FIRST_PEERS || steadyMillis >= askAtMillis)) {
            askAtMillis = steadyMillis + ASK_MILLIS;
            NodeId peer = peers.get(random.nextInt(peers.size()));
            asked.add(peer);
            out.add(new RoutingEffect.Send(peer, new RollMessage.AskProven()));
        }
    }

    void askedBy(Relay peer, long steadyMillis, Effects<RoutingEffect> out) {
        if (!answers.take(peer.subnet(), steadyMillis)) {
            out.add(new RoutingEffect.Refused("roll-rate"));
            return;
        }
        VerifiedNodes proven = roll.proven();
        tell(
                List.of(peer.id()),
                Stream.concat(proven.drawOnePerNetwork(_ -> true, random).stream(), proven.networks().keySet().stream())
                        .distinct()
                        .limit(MAX_LINES)
                        .flatMap(node -> roll.find(node).stream()),
                out);
    }

    private static void tell(List<NodeId> peers, Stream<RollLine> lines, Effects<RoutingEffect> out) {
        lines.map(RollLine::encode)
                .gather(Gatherers.windowFixed(RollMessage.Slices.MOST_LINES))
                .map(RollMessage.Proven::new)
                .forEach(message -> peers.forEach(peer -> out.add(new RoutingEffect.Send(peer, message))));
    }

    void toldBy(Relay peer, List<byte[]> lines, long nowMillis) {
        int maxQueued = asked.contains(peer.id()) ? MAX_LINES : RollMessage.Slices.MOST_LINES;
        lines.forEach(encoded -> RollLine.read(encoded)
                .asOptional()
                .ifPresent(line -> checker.recommended(peer, line, maxQueued, nowMillis)));
    }

    long dueAtMillis() {
        return untold.isEmpty() ? Long.MAX_VALUE : tellAtMillis;
    }
}
