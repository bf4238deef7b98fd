package org.nonos.mesh.trust;

import java.util.List;
import org.nonos.mesh.protocol.core.Answered;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Durable;
import org.nonos.mesh.protocol.core.Signing;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.discovery.VouchedScore;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.trust.EvidenceStatement;
import org.nonos.mesh.protocol.trust.PrivateScore;
import org.nonos.mesh.protocol.trust.RingStatement;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.trust.ring.RingView;

/** What the trust core wants done, in order; what follows a {@link Persist} waits until that is durable. */
public sealed interface TrustEffect extends TrustLayerEffect {

    record Persist(List<Write> writes) implements TrustEffect, Durable {}

    record Reply<A>(Ask<A> to, A answer) implements TrustEffect, Answered<A> {}

    /** One frame of layer TRUST. */
    record Send(NodeId peer, int message, byte[] payload) implements TrustEffect {}

    record Sign(EvidenceStatement statement) implements TrustEffect, Signing<TrustLayerInput> {
        @Override
        public TrustInput signedBy(Signer signer) {
            return new TrustInput.Signed(statement, signer.sign(SignatureDomain.EVIDENCE, statement.encode()));
        }

        @Override
        public TrustInput unsigned() {
            return new TrustInput.NotSigned(statement);
        }
    }

    /** A statement was not signed; to be counted. */
    record Unsigned() implements TrustEffect {}

    /** Signed evidence of our own, for gossip. */
    record Publish(byte[] evidence) implements TrustEffect {}

    record SignRing(RingStatement statement) implements TrustEffect, Signing<TrustLayerInput> {
        @Override
        public TrustInput signedBy(Signer signer) {
            return new TrustInput.RingSigned(statement, signer.sign(SignatureDomain.RING, statement.encode()));
        }

        @Override
        public TrustInput unsigned() {
            return new TrustInput.RingNotSigned();
        }
    }

    /** A signed ring record of our own, for gossip. */
    record PublishRing(byte[] record) implements TrustEffect {}

    /** All rings that are valid now; something about them is new. */
    record RingsChanged(List<RingView> rings) implements TrustEffect {}

    record ScoreChanged(TrustScore score) implements TrustEffect {}

    /** For routing's choice of paths and state's choice of holders, and nothing else. */
    record TallyChanged(PrivateScore score) implements TrustEffect {}

    /** An observation went into the private tally; to be counted. */
    record Tallied(Observation observation) implements TrustEffect {}

    /** The root over all evidence held, for the next beacon. */
    record AdvertiseRoot(Bytes32 root, VouchedScore score) implements TrustEffect {}

    /** The peer sent what no honest node sends, or too much of it. */
    record Penalise(NodeId peer, String reason, int weight) implements TrustEffect {}

    /** An observation was taken, whoever made it; to be counted. */
    record Noted(Observation observation) implements TrustEffect {}

    /** Something was refused; to be counted by its reason. */
    record Refused(String reason) implements TrustEffect {}
}
