package org.nonos.mesh.trust;

import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.TrustLevel;

/**
 * This node's view of another. Never sent to peers.
 *
 * @param score 0 (nothing known, or distrusted) to 1
 * @param tier 0 to 3: trusted, best first; 4: nothing known; 5 and 6: more bad than good; 7: distrusted
 * @param granted whether the node is trusted only because of its {@link StartingStanding}
 * @param banned whether the operator has banned the node
 * @param vouched the part of the score that rests on other nodes' evidence, and changes neither the verdict nor the tier
 */
public record TrustScore(
        NodeId node, TrustLevel verdict, double score, int tier, boolean granted, boolean banned, double vouched) {

    public static final int UNKNOWN_TIER = 4;
    public static final int WORST_TIER = 7;

    /** Changes smaller than this are not announced. */
    private static final double ANNOUNCED_CHANGE = 0.01;

    public TrustScore {
        if (!(score >= 0 && score <= 1) || tier < 0 || tier > WORST_TIER) {
            throw new IllegalArgumentException("score " + score + ", tier " + tier);
        }
    }

    /** Describes a score to which other nodes have added nothing. */
    public TrustScore(NodeId node, TrustLevel verdict, double score, int tier, boolean granted, boolean banned) {
        this(node, verdict, score, tier, granted, banned, 0);
    }

    /** Describes a score that rests on observations alone. */
    public TrustScore(NodeId node, TrustLevel verdict, double score, int tier) {
        this(node, verdict, score, tier, false, false);
    }

    public static TrustScore unknown(NodeId node) {
        return new TrustScore(node, TrustLevel.UNSCORED, 0, UNKNOWN_TIER);
    }

    /** Of the same level and tier. */
    TrustScore plus(double added) {
        return new TrustScore(
                node, verdict, Math.min(1, score + added), tier, granted, banned, vouched + Math.min(1 - score, added));
    }

    /** Whether watchers of the other score should hear of this one. */
    public boolean worthTelling(TrustScore before) {
        return verdict != before.verdict
                || granted != before.granted
                || tier != before.tier
                || Math.abs(score - before.score) > ANNOUNCED_CHANGE;
    }
}
