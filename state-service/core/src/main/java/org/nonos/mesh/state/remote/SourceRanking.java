package org.nonos.mesh.state.remote;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.PrivateScore;
import org.nonos.mesh.state.api.StateInput;

/**
 * Which holders and peers to turn to first. Holders go by trust's score, its private tally and the shards that they have served to
 * this node. Peers go by the score alone, since a peer can tell who reconciles with it.
 */
public final class SourceRanking {

    /** As for relays: the best node is drawn four times as often as a stranger, and no more. */
    private static final double STRANGER_WEIGHT = 0.25;

    /** 256 MiB earn half a score, as they do for a relay. */
    static final int MOST_SHARDS = 4_096;

    private static final double SCORE_OF_SHARDS = 0.5;

    private static final int MOST_NODES = 8_192;

    private final Map<NodeId, StateInput.TrustChanged> trust = new BoundedMap<>(MOST_NODES);
    private final Map<NodeId, Integer> shards = new BoundedMap<>(MOST_NODES);
    private final Map<NodeId, PrivateScore> tally = new BoundedMap<>(MOST_NODES);
    private final RandomGenerator random;
    private Set<NodeId> banned = Set.of();

    private record Lot(NodeId node, boolean distrusted, double number) {}

    public SourceRanking(RandomGenerator random) {
        this.random = random;
    }

    public void scored(StateInput.TrustChanged score) {
        trust.put(score.node(), score);
    }

    /** Replaces the operator's bans. */
    public void ban(Set<NodeId> all) {
        banned = Set.copyOf(all);
    }

    /** A distrusted holder is asked last, but a banned one is never asked. */
    public boolean isBanned(NodeId node) {
        return banned.contains(node);
    }

    /** The nodes that trust has reported. */
    public Set<NodeId> scoredNodes() {
        return Collections.unmodifiableSet(trust.keySet());
    }

    public void tallied(PrivateScore score) {
        tally.put(score.node(), score);
    }

    /** One shard that was verified. */
    public void served(NodeId holder) {
        shards.put(holder, Math.min(MOST_SHARDS, shards.getOrDefault(holder, 0) + 1));
    }

    public boolean isDistrusted(NodeId holder) {
        return isDistrustedPeer(holder) || tallyOf(holder).lied();
    }

    private PrivateScore tallyOf(NodeId node) {
        return tally.getOrDefault(node, PrivateScore.unknown(node));
    }

    public boolean isDistrustedPeer(NodeId node) {
        StateInput.TrustChanged known = trust.get(node);
        return isBanned(node) || (known != null && known.distrusted());
    }

    public List<NodeId> order(Collection<NodeId> holders) {
        return draw(holders, this::isDistrusted, this::holderScore);
    }

    public List<NodeId> orderPeers(Collection<NodeId> peers) {
        return draw(peers, this::isDistrustedPeer, this::peerScore);
    }

    /** A draw by weight without replacement (Efraimidis and Spirakis, 2006); the distrusted come last, and the banned not at all. */
    private List<NodeId> draw(Collection<NodeId> nodes, Predicate<NodeId> distrusted, ToDoubleFunction<NodeId> score) {
        return nodes.stream()
                .filter(node -> !isBanned(node))
                .map(node -> new Lot(
                        node, distrusted.test(node), random.nextExponential() / weight(score.applyAsDouble(node))))
                .sorted(Comparator.comparing(Lot::distrusted).thenComparingDouble(Lot::number))
                .map(Lot::node)
                .toList();
    }

    private double peerScore(NodeId node) {
        StateInput.TrustChanged known = trust.get(node);
        return known == null ? 0 : known.score();
    }

    private double holderScore(NodeId node) {
        return peerScore(node) + tallyOf(node).earned() + SCORE_OF_SHARDS * shards.getOrDefault(node, 0) / MOST_SHARDS;
    }

    private static double weight(double score) {
        return STRANGER_WEIGHT + (1 - STRANGER_WEIGHT) * Math.min(1, score);
    }
}
