package org.nonos.mesh.state.fetch;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Estimates which nodes slow down the legs of one fetch. Each hop is taken to multiply a leg's time per shard by a factor
 * of its own, and a ridge regression fits the logarithms of those factors to the latest measurements. An average or
 * unknown node scores 0, and a congested one more. The scores end with the fetch.
 */
final class HopScores {

    /** This covers about ten seconds, after which an avoided relay gets another chance. */
    static final int MAX_SAMPLES = 64;

    /** Routing needs some choice of middle hops, so this many relays besides a guard are never avoided. */
    private static final int SPARED_RELAYS = 2;

    /** If a leg avoided more relays than this, routing would have to take relays that its probes have found slow. */
    private static final int MAX_AVOIDED = 3;

    /** A relay that costs less than about 5 % of the rate is not worth avoiding. */
    private static final double NOISE = 0.05;

    private static final int SWEEPS = 8;

    private final ArrayDeque<Sample> samples = new ArrayDeque<>();
    private final Map<NodeId, Double> scores = new LinkedHashMap<>();

    private final Comparator<NodeId> bestFirst = Comparator.comparingDouble(node -> of(node));

    private record Sample(List<NodeId> path, double logMillis) {}

    /** Adds a measurement of a path, which begins with a guard and ends with the source. */
    void measured(List<NodeId> path, double shardMillis) {
        samples.add(new Sample(path, Math.log1p(shardMillis)));
        if (samples.size() > MAX_SAMPLES) {
            samples.remove();
        }
    }

    /** Computes the scores anew, by coordinate descent. */
    void fit() {
        double mean = samples.stream().mapToDouble(Sample::logMillis).average().orElse(0);
        scores.clear();
        samples.forEach(sample -> sample.path().forEach(node -> scores.put(node, 0.0)));
        for (int sweep = 0; sweep < SWEEPS; sweep++) {
            List.copyOf(scores.keySet()).forEach(node -> scores.put(node, bestScore(node, mean)));
        }
    }

    private double bestScore(NodeId node, double mean) {
        double unexplained = 0;
        int count = 0;
        for (Sample sample : samples) {
            if (sample.path().contains(node)) {
                unexplained += sample.logMillis() - mean - of(sample.path()) + of(node);
                count++;
            }
        }
        return unexplained / (count + 1);
    }

    double of(List<NodeId> nodes) {
        double sum = 0;
        for (NodeId node : nodes) {
            sum += of(node);
        }
        return sum;
    }

    private double of(NodeId node) {
        return scores.getOrDefault(node, 0.0);
    }

    /**
     * Describes how a new leg could do better.
     *
     * @param avoid holds the relays that the leg should avoid
     * @param score is what the two relays of such a leg can be expected to score together
     */
    record Advice(Set<NodeId> avoid, double score) {}

    /**
     * Advises on the relays of a new leg. A guard that the fetch has already used is always left, so a source cannot lead
     * the fetch to a further guard by answering slowly.
     *
     * @param unusable holds the nodes that cannot relay this leg anyway
     */
    Optional<Advice> advise(Set<NodeId> unusable) {

        return samples.stream()
                .map(sample -> sample.path().getFirst())
                .filter(node -> !unusable.contains(node))
                .min(bestFirst)
                .map(guard -> adviceFor(guard, unusable));
    }

    private Advice adviceFor(NodeId guard, Set<NodeId> unusable) {
        List<NodeId> others = scores.keySet().stream()
                .filter(node -> !unusable.contains(node) && !node.equals(guard))
                .sorted(bestFirst)
                .toList();
        Set<NodeId> avoid = others.stream()
                .skip(Math.max(SPARED_RELAYS, others.size() - MAX_AVOIDED))
                .filter(node -> of(node) > NOISE)
                .collect(Collectors.toSet());
        List<NodeId> spared =
                others.stream().filter(node -> !avoid.contains(node)).toList();
        return new Advice(avoid, of(guard) + of(spared) / Math.max(1, spared.size()));
    }
}
