package org.nonos.mesh.trust;

import java.util.Map;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.trust.TrustLevel;

/**
 * From reputations to a score: {@code Σ share · lower 5 % bound · min(good, cap) / cap} over the classes.
 * Anybody can make items to be the first to bring, so gossip adds no more than the other classes together.
 *
 * <p>A node is distrusted when, in a class that condemns, it is 95 % probable that its next act is rather bad than good.
 * It then scores 0. It is trusted from {@link TrustSettings#trustedFrom}.
 */
public final class Scoring {

    private static final double CONDEMNED_FROM = 0.95;
    private static final double DOUBTED_FROM = 0.80;

    private final double trustedFrom;

    public Scoring(double trustedFrom) {
        this.trustedFrom = trustedFrom;
    }

    /** All reputations must be decayed to the same time. */
    public TrustScore score(NodeId node, Map<EvidenceClass, Reputation> reputations) {
        double doubt = 0;
        double earned = 0;
        double gossip = 0;
        boolean ratherBad = false;
        boolean condemned = false;
        for (Map.Entry<EvidenceClass, Reputation> entry : reputations.entrySet()) {
            ClassPolicy policy = ClassPolicy.of(entry.getKey());
            Reputation reputation = entry.getValue();
            if (policy.reach() != ClassPolicy.Reach.WITHHOLDS && reputation.bad() > reputation.good()) {
                double its = reputation.doubt();
                doubt = Math.max(doubt, its);
                ratherBad = true;
                condemned |= its >= CONDEMNED_FROM && policy.condemns();
            }
            if (policy == ClassPolicy.GOSSIP) {
                gossip = contribution(policy, reputation);
            } else {
                earned += contribution(policy, reputation);
            }
        }
        if (condemned) {
            return new TrustScore(node, TrustLevel.DISTRUSTED, 0, TrustScore.WORST_TIER);
        }
        double score = total(earned, gossip);
        if (ratherBad) {
            return new TrustScore(node, TrustLevel.UNSCORED, score, doubt >= DOUBTED_FROM ? 6 : 5);
        }
        return score >= trustedFrom
                ? new TrustScore(node, TrustLevel.TRUSTED, score, trustedTier(score))
                : new TrustScore(node, TrustLevel.UNSCORED, score, TrustScore.UNKNOWN_TIER);
    }

    double trustedFrom() {
        return trustedFrom;
    }

    static double total(double earned, double gossip) {
        return Math.min(1, earned + Math.min(earned, gossip));
    }

    /** What one class adds to the score. */
    public static double contribution(ClassPolicy policy, Reputation reputation) {
        double work = Math.min(reputation.good(), policy.workCap()) / policy.workCap();
        return work == 0 || policy.share() == 0 ? 0 : policy.share() * reputation.lowerBound() * work;
    }

    /** Relaying is tallied privately, so scores end at 0.5. Uptime alone, 0.3 at most, reaches neither of the best two tiers. */
    private static int trustedTier(double score) {
        if (score >= 0.45) {
            return 0;
        }
        if (score >= 0.35) {
            return 1;
        }
        return score >= 0.25 ? 2 : 3;
    }
}
