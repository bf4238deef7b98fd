package org.nonos.mesh.trust;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.trust.TrustLevel;

/**
 * Knows the linked peers that the operator has a reason to trust before they have earned a score. The standing changes only the verdict
 * and the tier that this node's other layers see. Evidence, rings and credit rest on observations alone.
 */
final class StartingStanding {
    /** This is the worst tier from which a verified receipt opens gossip's fast lane. */
    private static final int TIER = 1;

    private final OwnObservations observations;
    private final Set<NodeId> linked = new TreeSet<>();
    private Set<NodeId> named = Set.of();
    private boolean closed;

    StartingStanding(OwnObservations observations) {
        this.observations = observations;
    }

    /** Sets the reasons for the links that follow. In a closed mesh, every link proves the realm key. */
    void grantTo(Set<NodeId> peers, boolean members) {
        named = Set.copyOf(peers);
        closed = members;
    }

    /** Returns whether the operator has a reason to trust this peer. */
    boolean linkUp(NodeId peer) {
        return (closed || named.contains(peer)) && linked.add(peer);
    }

    boolean linkDown(NodeId peer) {
        return linked.remove(peer);
    }

    List<NodeId> peers() {
        return List.copyOf(linked);
    }

    TrustScore applyTo(TrustScore earned) {
        return holds(earned)
                ? new TrustScore(
                        earned.node(),
                        TrustLevel.TRUSTED,
                        earned.score(),
                        Math.min(TIER, earned.tier()),
                        earned.verdict() != TrustLevel.TRUSTED,
                        false,
                        earned.vouched())
                : earned;
    }

    /** Returns nothing for a stranger. */
    Optional<String> explain(TrustScore earned) {
        String reason =
                named.contains(earned.node()) ? "mesh.trust.named-peers names it" : "it has this closed mesh's key";
        String loss = hasSentInvalidProof(earned.node())
                ? "it has sent an invalid proof"
                : "this node has observed more bad than good behaviour, or the host has reported it";
        return Optional.of(
                        holds(earned)
                                ? "The peer is trusted from the start, because " + reason
                                        + ". Its first verified receipt opens the fast lane, and one invalid proof ends this standing. The other reasons describe only what it has earned, and would count without that standing."
                                : "The peer has lost its starting standing, because " + loss + ".")
                .filter(_ -> linked.contains(earned.node()));
    }

    private boolean holds(TrustScore earned) {
        return linked.contains(earned.node())
                && earned.tier() <= TrustScore.UNKNOWN_TIER
                && !hasSentInvalidProof(earned.node());
    }

    /** The count is stored and does not fade, so neither time nor a restart brings the standing back. */
    private boolean hasSentInvalidProof(NodeId peer) {
        Aggregate proofs = observations.of(peer).get(EvidenceClass.PROOF);
        return proofs != null && proofs.tally().negatives() > 0;
    }
}
