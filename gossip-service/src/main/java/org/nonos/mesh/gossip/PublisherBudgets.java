package org.nonos.mesh.gossip;

import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.proof.attached.ProvedCapsule;
import org.nonos.mesh.proof.budget.VerificationCost;
import org.nonos.mesh.proof.budget.WorkBudget;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Decides which attached proofs take the lane of receipts: those of a trusted publisher, within the verification budget of her tier.
 *
 * <p>Before verification the publisher is only claimed. A claim is therefore charged to an allowance that each peer has for her, and her
 * own budget is charged only for valid proofs. A peer that forges her name cannot slow her down.
 */
final class PublisherBudgets {

    private static final int UNITS = VerificationCost.ATTACHED_PROOF_UNITS;
    private static final int MAX_PUBLISHERS_PER_PEER = 64;

    private final VerificationLimits limits;
    private final TrustView trust;
    private final WorkBudget verified;
    private final Map<NodeId, WorkBudget> claimedByPeer;

    PublisherBudgets(GossipLimits limits, TrustView trust) {
        this.limits = limits.verification();
        this.trust = trust;
        this.verified = new WorkBudget(limits.origins());
        this.claimedByPeer = new BoundedMap<>(limits.peers());
    }

    /** Returns whether the proof that this peer brings takes the lane of receipts, and charges the claim if it does. */
    boolean admit(NodeId peer, GossipItem item, long nowMillis) {
        Optional<NodeId> claimed = ProvedCapsule.claimedPublisher(item.payload());
        if (claimed.isEmpty()
                || trust.standing(claimed.get(), nowMillis) == SourceClass.STRANGER
                || trust.isDisproved(peer, nowMillis)) {
            return false;
        }
        NodeId publisher = claimed.get();
        WorkBudget claims = claimedByPeer.computeIfAbsent(peer, _ -> new WorkBudget(MAX_PUBLISHERS_PER_PEER));
        return verified.waitMillis(publisher, UNITS, rateOf(publisher), nowMillis) == 0
                && claims.reserve(publisher, UNITS, rateOf(publisher), nowMillis, 0) == 0;
    }

    /** Charges the publisher for an admitted proof that has turned out to be valid. */
    void charge(NodeId publisher, long nowMillis) {
        verified.charge(publisher, UNITS, rateOf(publisher), nowMillis);
    }

    private WorkBudget.Rate rateOf(NodeId publisher) {
        return limits.workOf(trust.tier(publisher));
    }
}
