package org.nonos.mesh.trust;

import java.util.List;
import java.util.Set;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.FromAfar;
import org.nonos.mesh.protocol.core.Question;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.discovery.VouchedScore;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.VerifiedNodes;
import org.nonos.mesh.protocol.trust.EvidenceStatement;
import org.nonos.mesh.protocol.trust.PrivateScore;
import org.nonos.mesh.protocol.trust.RingStatement;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.trust.ring.RingView;

/** What goes into the trust core. */
public sealed interface TrustInput extends TrustLayerInput {

    /** The gateway told who we are. Nothing is signed before. */
    record Identified(NodeId self) implements TrustInput {}

    /** Layers of this node report. Answered with their number, once they are durable. */
    record Observed(List<Observation> observations, Ask<Integer> ask) implements TrustInput {}

    /** The same for what this node learned as the origin of a circuit: it goes into the private tally alone. */
    record ObservedPrivately(List<Observation> observations, Ask<Integer> ask) implements TrustInput {}

    record LinkUp(NodeId peer, String remoteAddress) implements TrustInput {

        public LinkUp(NodeId peer) {
            this(peer, "");
        }
    }

    /**
     * Says whose links get a starting standing from now on.
     *
     * @param closed whether every linked peer has proved a realm key
     */
    record StandingGranted(Set<NodeId> named, boolean closed) implements TrustInput {}

    /** Gives all nodes that the operator has banned. */
    record BansChanged(Set<NodeId> banned) implements TrustInput {}

    /** The host reports a node. The answer comes once the report is durable. */
    record Reported(PeerReport report, Ask<Explanation> ask) implements TrustInput {}

    /** The host takes back all its reports of a node. */
    record ReportsWithdrawn(NodeId subject, Ask<NodeId> ask) implements TrustInput {}

    /** Whose addresses routing has verified. */
    record Verified(VerifiedNodes nodes) implements TrustInput {}

    /** @param orderly whether the link ended as links should, or because this node ended it */
    record LinkDown(NodeId peer, boolean orderly) implements TrustInput {}

    /** The gateway is away, and with it every link: nobody is to blame. */
    record Detached() implements TrustInput {}

    /** A frame of layer TRUST from a linked peer. */
    record FrameIn(NodeId peer, int message, byte[] payload) implements TrustInput, FromAfar {}

    /** Evidence that gossip has brought. */
    record GossipIn(byte[] payload) implements TrustInput {}

    /** Answers {@link TrustEffect.Sign}. */
    record Signed(EvidenceStatement statement, byte[] signature) implements TrustInput {}

    /** The key's keeper could not be asked; the statement is made anew later. */
    record NotSigned(EvidenceStatement statement) implements TrustInput {}

    /** Discovery tells the proof key of a node, or of this one; nobody has checked it. */
    record KeyTold(NodeId node, ProofKey key) implements TrustInput {}

    /** The {@code Capability} bits in the record of a node, or of this one. */
    record CapabilitiesTold(NodeId node, long bits) implements TrustInput {}

    /** Discovery has forgotten the node. */
    record KeyGone(NodeId node) implements TrustInput {}

    /** A ring record that gossip has brought. */
    record RingIn(byte[] payload) implements TrustInput {}

    /** Answers {@link TrustEffect.SignRing}. */
    record RingSigned(RingStatement statement, byte[] signature) implements TrustInput {}

    /** The key's keeper could not be asked; a ring is proposed anew later. */
    record RingNotSigned() implements TrustInput {}

    /**
     * A verified slashing record: a proof key has attested two things in one slot.
     *
     * @param slot names realm, cycle, slot and link tag or nullifier
     * @param key its commitment, 48 bytes, or its leaf, 32
     */
    record Slashed(Bytes32 slot, byte[] key) implements TrustInput {}

    record AskRings(Ask<List<RingView>> ask) implements TrustInput, Question {}

    record AskScores(Ask<List<TrustScore>> ask) implements TrustInput, Question {}

    record AskTally(Ask<List<PrivateScore>> ask) implements TrustInput, Question {}

    record AskExplanation(NodeId subject, Ask<Explanation> ask) implements TrustInput, Question {}

    record AskState(Ask<TrustState> ask) implements TrustInput, Question {}

    /** Time passes; about every {@link TrustSettings#TICK_MILLIS}. */
    record Tick() implements TrustInput {}

    /** The score in a node's newest beacon or record. */
    record ScoreClaimed(NodeId node, VouchedScore score) implements TrustInput {}
}
