package org.nonos.mesh.routing.path;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.routing.topology.FirstSeen;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;
import org.nonos.mesh.routing.topology.Subnet;

/** Who may become a guard: nodes that are linked or can be dialled, trusted enough and known for long enough. */
final class GuardCandidates {

    private static final long HOUR_MILLIS = 3_600_000;
    private static final long DAY_HOURS = 24;

    private final GuardPolicy policy;
    private final Nodes nodes;
    private final FirstSeen seen;

    GuardCandidates(GuardPolicy policy, Nodes nodes, FirstSeen seen) {
        this.policy = policy;
        this.nodes = nodes;
        this.seen = seen;
    }

    /** Those outside of {@code kept}, apart from the networks and branches of these while there are any such. */
    List<Relay> beside(Collection<NodeId> kept, Weights weights, long nowMillis) {
        List<Relay> worthy = worthy(nowMillis).stream()
                .filter(node -> !kept.contains(node.id()) && !nodes.isOwnDoor(node.id()))
                .filter(node -> node.linked() || nodes.isDiallable(node))
                .toList();
        // A node that is not on the roll is away, or cannot be dialled once its link has ended.
        List<Relay> listed = nodes.rollServes() ? CappedDraw.preferring(worthy, Relay::isListed) : worthy;
        return CappedDraw.preferring(listed, node -> kept.stream().allMatch(guard -> apart(node, guard, weights)));
    }

    private boolean apart(Relay node, NodeId guard, Weights weights) {
        boolean networks = nodes.find(guard)
                .map(other -> PathChooser.networksDiffer(node, other))
                .orElse(true);
        return networks && weights.branches().differ(node.id(), guard);
    }

    private List<Relay> worthy(long nowMillis) {
        List<Relay> hops = nodes.all().stream()
                .filter(node -> node.isPresent() && !node.lacksVerification())
                .filter(node -> node.hasOnionKey() && node.relays() && node.verdict() != TrustLevel.DISTRUSTED)
                .toList();
        List<Relay> proven = atLeast(hops, policy.leastTrust(), policy.leastAgeDays() * DAY_HOURS, nowMillis);
        return proven.size() >= policy.sampleLeast()
                ? proven
                : atLeast(
                        hops,
                        median(hops, GuardCandidates::score),
                        (long) median(hops, node -> (double) ageHours(node, nowMillis)),
                        nowMillis);
    }

    private List<Relay> atLeast(List<Relay> hops, double trust, long ageHours, long nowMillis) {
        return hops.stream()
                .filter(node -> score(node) >= trust && ageHours(node, nowMillis) >= ageHours)
                .toList();
    }

    private static double score(Relay node) {
        return node.score() + node.earned();
    }

    /** Whole hours: nodes that were heard of within moments of each other are equally old. */
    private long ageHours(Relay node, long nowMillis) {
        return seen.ageMillis(node.id(), nowMillis) / HOUR_MILLIS;
    }

    /** The lower one of two. */
    static double median(List<Relay> hops, ToDoubleFunction<Relay> figure) {
        // One node of each network, or a few networks could set the bar.
        Set<Subnet> counted = new HashSet<>();
        double[] sorted = hops.stream()
                .filter(node -> node.verifiedNetwork().map(counted::add).orElse(true))
                .mapToDouble(figure)
                .sorted()
                .toArray();
        return sorted.length == 0
                ? 0
                : Arrays.stream(sorted)
                        .skip((sorted.length - 1) / 2)
                        .findFirst()
                        .orElse(0);
    }
}
