package org.nonos.mesh.discovery;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Answered;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Durable;
import org.nonos.mesh.protocol.core.Signing;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.discovery.Beacon;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.OnionKemKey;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.discovery.VouchedScore;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.wire.Decoded;

/** What comes out of {@link DiscoveryCore}, to be carried out in order. */
public sealed interface DiscoveryEffect {

    String MULTICAST = "multicast";

    /** @param target {@link #MULTICAST}, or "host:port" */
    record SendDatagram(String target, byte[] payload) implements DiscoveryEffect {}

    record SendFrame(List<NodeId> peers, ExchangeMessage message) implements DiscoveryEffect {}

    /** @param named those of the endpoints whose host names the operator gave */
    record Dial(NodeId peer, List<String> endpoints, List<String> named) implements DiscoveryEffect {}

    /**
     * A dial at the same moment as the peer's, and again at this pace while it is refused.
     *
     * @param seenBy the peer dials where that linked node sees this one
     */
    record Punch(NodeId peer, String endpoint, NodeId seenBy, int waitMillis, int retryMillis)
            implements DiscoveryEffect {}

    /** @param destination present where this begins the conversation */
    record SendOverCircuit(long conversation, Optional<NodeId> destination, ExchangeMessage message)
            implements DiscoveryEffect {}

    record Penalise(NodeId peer, String reason, int weight) implements DiscoveryEffect {}

    /** Something to sign. */
    sealed interface Sign extends DiscoveryEffect, Signing<DiscoveryInput> {}

    /** To who asked. */
    sealed interface Answer<A> extends DiscoveryEffect, Answered<A> {}

    record Persist(Write write) implements DiscoveryEffect, Durable {
        @Override
        public List<Write> writes() {
            return List.of(write);
        }
    }

    /** @param spoken as {@link DiscoveryInput.BeaconSigned} says */
    record SignBeacon(Beacon beacon, VouchedScore score, boolean spoken) implements Sign {
        @Override
        public DiscoveryInput signedBy(Signer signer) {
            return new DiscoveryInput.BeaconSigned(beacon.sign(score, signer), spoken);
        }

        @Override
        public DiscoveryInput unsigned() {
            return new DiscoveryInput.BeaconUnsigned();
        }
    }

    record SignRecord(
            NodeFacts facts,
            Stamp stamp,
            @Nullable ProofKey proofKey,
            @Nullable OnionKemKey onionKemKey,
            VouchedScore score)
            implements Sign {
        @Override
        public DiscoveryInput signedBy(Signer signer) {
            return new DiscoveryInput.RecordSigned(NodeRecord.sign(facts, stamp, proofKey, onionKemKey, score, signer));
        }

        @Override
        public DiscoveryInput unsigned() {
            return new DiscoveryInput.RecordUnsigned();
        }
    }

    /** A record of its own, without the long post-quantum key, and the invitation that carries it. */
    record SignInvitation(
            Ask<Decoded<String>> ask,
            NodeFacts facts,
            Stamp stamp,
            @Nullable ProofKey proofKey,
            long expiresAtMillis) implements Sign {
        @Override
        public DiscoveryInput signedBy(Signer signer) {
            NodeRecord record = NodeRecord.sign(facts, stamp, proofKey, signer);
            return new DiscoveryInput.InvitationSigned(ask, new Invitation(record, expiresAtMillis).uri(signer));
        }

        @Override
        public DiscoveryInput unsigned() {
            return new DiscoveryInput.InvitationUnsigned(ask);
        }
    }

    /** A node became known, or what is known of it changed. */
    record Changed(NodeView view) implements DiscoveryEffect {}

    /**
     * What this node says of itself was signed anew, or peers have told where they reached it.
     *
     * @param reachedAt where peers have dialled it, those that most name first
     */
    record OwnRecord(NodeRecord record, List<Endpoint> reachedAt) implements DiscoveryEffect {}

    /** A node is known no more. */
    record Removed(NodeId node) implements DiscoveryEffect {}

    /** Step with {@link DiscoveryInput.Tick} of this id after this delay. */
    record Wake(long wakeId, long delayMillis) implements DiscoveryEffect {}

    record Invited(Ask<Decoded<String>> to, Decoded<String> answer) implements Answer<Decoded<String>> {}

    record Accepted(Ask<Decoded<NodeView>> to, Decoded<NodeView> answer) implements Answer<Decoded<NodeView>> {}

    record HeardAnswer(Ask<Integer> to, Integer answer) implements Answer<Integer> {}

    record StatusAnswer(Ask<DiscoveryStatus> to, DiscoveryStatus answer) implements Answer<DiscoveryStatus> {}

    /** Something from outside was refused. */
    record Refused(String reason) implements DiscoveryEffect {}

    record Count(Tally tally) implements DiscoveryEffect {}

    /** For the operator's page; holds no secrets. */
    record Event(String type, Map<String, String> attributes) implements DiscoveryEffect {}

    /** What is counted. */
    enum Tally {
        BEACON_SENT,
        BEACON_SUPPRESSED,
        BEACON_HEARD,
        RECORD_LEARNT,
        DIAL,
        DIAL_FAILED
    }

    record BeaconsAnswer(Ask<BeaconSnapshot> to, BeaconSnapshot answer) implements Answer<BeaconSnapshot> {}
}
