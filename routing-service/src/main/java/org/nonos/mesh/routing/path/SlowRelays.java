package org.nonos.mesh.routing.path;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;
import org.nonos.mesh.routing.topology.TopologyTable;

/**
 * The relays that peers have measured at less than the median rate, each with the factor by which it is drawn less
 * often in every position. At least half of the measured relays keep their weight, so speed at most doubles a share of the
 * even draws. Only published figures, this node's own among them, can make a relay slow. A destination sets the pace of a circuit,
 * and could otherwise push honest relays off this node's paths.
 */
final class SlowRelays {

    /** A relay with at least this rate never counts as slow, because probes understate fast relays that are far away. */
    static final double FAST_BYTES_PER_SECOND = 3_000_000;

    private static final double MIN_FACTOR = 1.0 / 16;

    /** Smaller differences are within the error of probes. */
    private static final double MIN_SHORTFALL = 1.5;

    private SlowRelays() {}

    /** In bytes a second, of those that are measured. */
    static Map<Relay, Double> rates(Nodes nodes, TopologyTable topology, PathPolicy policy, long nowMillis) {
        boolean byRoll = RollUse.of(nodes, policy) == RollUse.FIRST;
        Map<Relay, Double> rates = new LinkedHashMap<>();
        Stream.concat(nodes.all().stream(), Stream.of(nodes.own()))
                .filter(Relay::relays)
                .forEach(node -> {
                    double rate =
                            byRoll ? listedRate(node) : (double) topology.probedBytesPerSecond(node.id(), nowMillis);
                    if (rate > 0) {
                        rates.put(node, rate);
                    }
                });
        return rates;
    }

    /** @param carried gives the highest rate of this node's own circuits through a relay, or 0 */
    static Map<NodeId, Double> of(Map<Relay, Double> rates, ToDoubleFunction<NodeId> carried, PathPolicy policy) {
        double enough = Math.min(FAST_BYTES_PER_SECOND, median(rates));
        Map<NodeId, Double> factors = new HashMap<>();
        rates.forEach((node, probed) -> {
            double seen = carried.applyAsDouble(node.id());
            double rate = Math.max(probed, seen);
            if (rate < enough && policy.bandwidthExponent() > 0) {
                boolean confirmed = rate <= enough / 2 && seen >= probed / 2;
                // Squared, because one slow relay among six slows the whole path.
                factors.put(node.id(), confirmed ? MIN_FACTOR : Math.max(MIN_FACTOR, Math.pow(rate / enough, 2)));
            }
        });
        return Map.copyOf(factors);
    }

    /** Compares the relays of a small mesh. Such a mesh may need some slow relays for a path, so each is a group of its own. */
    static RelaySpeeds inSmallMesh(Map<Relay, Double> rates) {
        double fastest =
                rates.values().stream().mapToDouble(Double::doubleValue).max().orElse(0);
        double enough = Math.min(median(rates), fastest / 2);
        List<Set<NodeId>> slow = rates.entrySet().stream()
                .filter(it -> it.getValue() < enough)
                .sorted(Map.Entry.comparingByValue())
                .map(it -> Set.of(it.getKey().id()))
                .toList();
        Map<NodeId, Double> shortfalls = new HashMap<>();
        rates.forEach((node, rate) -> shortfalls.put(node.id(), fastest / rate));
        shortfalls.values().removeIf(shortfall -> shortfall < MIN_SHORTFALL);
        return new RelaySpeeds(slow, shortfalls);
    }

    /** The geometric middle of its speed class. */
    private static double listedRate(Relay node) {
        return node.line()
                .filter(line -> line.speedClass() > 0)
                .map(line -> Math.scalb(125 * Math.sqrt(2), line.speedClass()))
                .orElse(0.0);
    }

    private static double median(Map<Relay, Double> rates) {
        return GuardCandidates.median(
                rates.keySet().stream()
                        .filter(node -> !node.lacksVerification())
                        .toList(),
                node -> rates.getOrDefault(node, 0.0));
    }
}
