package org.nonos.mesh.trust;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * The personalised hitting walk: the chance that a walk from one node along weighted vouches comes by another before it
 * ends. Only the first visit counts, so nothing that a node or those behind it vouch for can raise its own chance.
 */
final class HittingWalk {

    /** The chance that a walk ends after a step. */
    static final double RESTART = 0.4;

    /** A chance p is estimated with a standard deviation of at most √p / 128. */
    static final int WALKS = 16_384;

    private final Function<NodeId, Map<NodeId, Double>> vouches;
    private final Map<NodeId, Vertex> vertices = new HashMap<>();

    private HittingWalk(Function<NodeId, Map<NodeId, Double>> vouches) {
        this.vouches = vouches;
    }

    /**
     * The chances of being reached through others; the first step is the start's own word and is not counted.
     *
     * @param vouches of a node, with weights above 0; asked once for each node that is reached. What their sum lacks to 1 is
     *     a chance that the walk ends, so that a cheap vouch stays cheap where it is the only one
     */
    static Map<NodeId, Double> from(NodeId start, Function<NodeId, Map<NodeId, Double>> vouches, long seed) {
        HittingWalk graph = new HittingWalk(vouches);
        Vertex origin = graph.vertex(start);
        SplittableRandom seeds = new SplittableRandom(seed);
        for (int number = 1; number <= WALKS; number++) {
            // Each walk has its own dice, so a changed vouch moves only the walks that meet it.
            walk(origin, number, seeds.split());
        }
        Map<NodeId, Double> chances = new HashMap<>();
        graph.vertices.forEach((node, vertex) -> {
            if (vertex.hits > 0) {
                chances.put(node, (double) vertex.hits / WALKS);
            }
        });
        return chances;
    }

    private static void walk(Vertex origin, int number, RandomGenerator random) {
        Vertex at = origin.next(random);
        for (int step = 1; at != null && !at.equals(origin); step++) {
            at.hits += step > 1 && at.lastWalk != number ? 1 : 0;
            at.lastWalk = number;
            at = random.nextDouble() < RESTART ? null : at.next(random);
        }
    }

    private Vertex vertex(NodeId node) {
        return vertices.computeIfAbsent(node, Vertex::new);
    }

    private final class Vertex {
        private final NodeId node;
        private final List<Vertex> targets = new ArrayList<>();
        private double @Nullable [] sums;
        int hits;
        int lastWalk;

        Vertex(NodeId node) {
            this.node = node;
        }

        @Nullable
        Vertex next(RandomGenerator random) {
            if (sums == null) {
                sums = load();
            }
            int found = Arrays.binarySearch(sums, random.nextDouble() * Math.max(1, sums[targets.size()]));
            int index = found < 0 ? -found - 2 : found;
            return index < targets.size() ? targets.get(index) : null;
        }

        /** The sums of the first 0, 1, 2 … weights. */
        private double[] load() {
            Map<NodeId, Double> weights = vouches.apply(node);
            double[] running = new double[weights.size() + 1];
            weights.forEach((target, weight) -> {
                running[targets.size() + 1] = running[targets.size()] + weight;
                targets.add(vertex(target));
            });
            return running;
        }
    }
}
