package org.nonos.mesh.state;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Which holders and peers to turn to first: by trust's score, and by the shards that they have served to this node. Those are
 * counted here alone, since evidence is public and would tell a holder who fetched.
 */
final class SourceRanking {

    /** As for relays: the best node is drawn four times as often as a stranger, and no more. */
    private static final double STRANGER_WEIGHT = 0.25;

    /** 256 MiB earn half a score, as they do for a relay. */
    static final int MOST_SHARDS = 4_096;

    private static final double SCORE_OF_SHARDS = 0.5;

    private static final int MOST_NODES = 8_192;

    private final Map<NodeId, StateInput.TrustChanged> trust = new BoundedMap<>(MOST_NODES);
    private final Map<NodeId, Integer> shards = new BoundedMap<>(MOST_NODES);
    private final RandomGenerator random;

    private record Lot(NodeId node, boolean distrusted, double number) {}

    SourceRanking(RandomGenerator random) {
        this.random = random;
    }

    void scored(StateInput.TrustChanged score) {
        trust.put(score.node(), score);
    }

    /** One shard that was verified. */
    void served(NodeId holder) {
        shards.put(holder, Math.min(MOST_SHARDS, shards.getOrDefault(holder, 0) + 1));
    }

    boolean isDistrusted(NodeId node) {
        StateInput.TrustChanged known = trust.get(node);
        return known != null && known.distrusted();
    }

    /** A draw by weight without replacement (Efraimidis and Spirakis, 2006); the distrusted come last. */
    List<NodeId> order(Collection<NodeId> nodes) {
        return nodes.stream()
                .map(node -> new Lot(node, isDistrusted(node), random.nextExponential() / weight(node)))
                .sorted(Comparator.comparing(Lot::distrusted).thenComparingDouble(Lot::number))
                .map(Lot::node)
                .toList();
    }

    private double weight(NodeId node) {
        StateInput.TrustChanged known = trust.get(node);
        double score =
                (known == null ? 0 : known.score()) + SCORE_OF_SHARDS * shards.getOrDefault(node, 0) / MOST_SHARDS;
        return STRANGER_WEIGHT + (1 - STRANGER_WEIGHT) * Math.min(1, score);
    }
}
