package org.nonos.mesh.trust;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.TrustLevel;

/**
 * What the evidence of others adds to a score, by a {@link HittingWalk} that begins at the nodes that this one trusts. It
 * never lowers a score and changes neither level nor tier: those follow from what this node has seen itself.
 */
final class IndirectTrust {

    /** Of the score from which a node is trusted: the most that is added. */
    private static final double MOST_OF_THRESHOLD = 0.8;

    /** Added for each unit of chance. The chances of all nodes add up to 1.5 at most. */
    private static final double GAIN = 4;

    /** A smaller chance is mostly noise. This also bounds how many nodes are raised: 1,500. */
    private static final double LEAST_CHANCE = 0.001;

    /** Before the first walk, and between two at least. */
    static final long PAUSE_MILLIS = 600_000;

    private final Vouches vouches;
    private final Pace pace;
    private final double mostAdded;
    private final long seed;
    private Map<NodeId, Double> chances = Map.of();
    private long nextMillis = Long.MIN_VALUE;

    IndirectTrust(Vouches vouches, Pace pace, double trustedFrom, RandomGenerator random) {
        this.vouches = vouches;
        this.pace = pace;
        this.mostAdded = MOST_OF_THRESHOLD * trustedFrom;
        this.seed = random.nextLong();
    }

    long nextMillis() {
        return nextMillis;
    }

    /** Walks once in the time in which each issuer states a batch; answers whose scores may have moved. */
    Set<NodeId> tick(NodeId self, Map<NodeId, TrustScore> direct, Clocks now) {
        if (nextMillis == Long.MIN_VALUE) {
            nextMillis = now.steadyMillis() + PAUSE_MILLIS;
        }
        if (now.steadyMillis() < nextMillis) {
            return Set.of();
        }
        nextMillis = now.steadyMillis() + Math.max(PAUSE_MILLIS, pace.batchMillis());
        Set<NodeId> moved = new TreeSet<>(chances.keySet());
        chances = HittingWalk.from(
                self, node -> node.equals(self) ? trusted(direct) : believed(node, direct, now.believedMillis()), seed);
        chances.values().removeIf(chance -> chance < LEAST_CHANCE);
        moved.addAll(chances.keySet());
        return Collections.unmodifiableSet(moved);
    }

    private static Map<NodeId, Double> trusted(Map<NodeId, TrustScore> direct) {
        Map<NodeId, Double> weights = new TreeMap<>();
        direct.values().stream()
                .filter(score -> score.verdict() == TrustLevel.TRUSTED)
                .forEach(score -> weights.put(score.node(), score.score()));
        return weights;
    }

    private Map<NodeId, Double> believed(NodeId issuer, Map<NodeId, TrustScore> direct, long wallMillis) {
        TrustScore seen = direct.get(issuer);
        return seen != null && seen.tier() > TrustScore.UNKNOWN_TIER ? Map.of() : vouches.of(issuer, wallMillis);
    }

    /** Nothing for a node of which this one has seen more bad than good. */
    double added(TrustScore direct) {
        return direct.tier() > TrustScore.UNKNOWN_TIER
                ? 0
                : Math.min(Math.min(mostAdded, 1 - direct.score()), GAIN * chances.getOrDefault(direct.node(), 0.0));
    }
}
