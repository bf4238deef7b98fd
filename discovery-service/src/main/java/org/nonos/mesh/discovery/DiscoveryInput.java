package org.nonos.mesh.discovery;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.FromAfar;
import org.nonos.mesh.protocol.core.Question;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.OnionKemKey;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.discovery.VouchedScore;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.topology.VerifiedNodes;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** What goes into {@link DiscoveryCore}. */
public sealed interface DiscoveryInput {

    /** What one {@link DiscoveryChannel} takes and the core itself passes over. */
    sealed interface OfChannel extends DiscoveryInput {}

    /** The moment that a {@link DiscoveryEffect.Wake} asked for. */
    record Tick(long wakeId) implements DiscoveryInput {}

    /**
     * The gateway is there. Links that stood before are forgotten; those that stand follow as {@link LinkUp}.
     *
     * @param endpoints where this node accepts links, "host:port", as far as the gateway knows
     */
    record Attached(NodeId self, List<String> endpoints) implements DiscoveryInput {}

    /** The gateway is away, and with it every link. */
    record Detached() implements DiscoveryInput {}

    /** @param source "host:port" of the sender; it proves nothing */
    record Datagram(String source, byte[] payload) implements OfChannel, FromAfar {}

    /** A frame of layer 1 from a linked peer. */
    record FrameIn(NodeId peer, int message, byte[] payload) implements OfChannel, FromAfar {}

    /**
     * @param remoteAddress "host:port" of the socket
     * @param endpoints where the peer says that it listens
     */
    record LinkUp(NodeId peer, String remoteAddress, boolean inbound, List<String> endpoints)
            implements DiscoveryInput {}

    /** A frame of layer 1 that came over a circuit, from anyone. */
    record CircuitFrameIn(long conversation, int message, byte[] payload) implements OfChannel, FromAfar {}

    record LinkRtt(NodeId peer, long micros) implements OfChannel, FromAfar {}

    /** This machine is in another network, or accepts links elsewhere. */
    record Moved(NodeId self, List<String> endpoints) implements DiscoveryInput {}

    record LinkDown(NodeId peer, LinkEnd reason) implements DiscoveryInput {}

    record DialFailed(NodeId peer, LinkEnd reason) implements DiscoveryInput {}

    /** Facts of this node from its other layers; what is null stays as it was. Cycle and anchor come together. */
    record Advertise(
            @Nullable Bytes32 onionKey,
            @Nullable OnionKemKey onionKemKey,
            @Nullable ProofKey proofKey,
            @Nullable Long cycle,
            @Nullable Bytes32 anchor,
            @Nullable Bytes32 evidenceRoot)
            implements DiscoveryInput {}

    /** How much room there is for further capsules. */
    record RoomMeasured(long bytes) implements DiscoveryInput {}

    /** The most that one link has lately carried. */
    record RateMeasured(long bytesPerSecond) implements DiscoveryInput, FromAfar {}

    /** What the evidence of others says of this node, as trust has computed it. */
    record Scored(VouchedScore score) implements DiscoveryInput {}

    /** Whose addresses routing has verified. */
    record Verified(VerifiedNodes nodes) implements DiscoveryInput {}

    /** The fare from which this node gives precedence; 0: it takes none. */
    record Priced(int lowestFare) implements DiscoveryInput {}

    /** Whether this node mirrors the zones of strangers. */
    record OpenMirror(boolean open) implements DiscoveryInput {}

    /** Says whether the node is near its monthly traffic limit, so that its record must offer nothing to strangers. */
    record SavingTraffic(boolean saving) implements DiscoveryInput {}

    /** Gives all layers of this node that are away, so that the node offers nothing that needs them. */
    record LayersFailed(Set<Layer> failed) implements DiscoveryInput {}

    /** Gives all members that are retired. Discovery dials such a node again only after a sign of life, or for an invitation. */
    record Retired(Set<NodeId> nodes) implements DiscoveryInput {}

    /** Asks for an invitation's text. A refusal's detail is a sentence for the operator, here and below. */
    record Invite(Ask<Decoded<String>> ask) implements OfChannel {}

    /** Takes an invitation; the answer is the inviting node. */
    record AcceptInvitation(String uri, Ask<Decoded<NodeView>> ask) implements OfChannel {}

    /**
     * Records from the air or from a file; the answer is how many were usable.
     *
     * @param byHand the operator brought them
     */
    record Heard(List<byte[]> records, boolean byHand, Ask<Integer> ask) implements OfChannel {}

    record AskStatus(Ask<DiscoveryStatus> ask) implements DiscoveryInput, Question {}

    /** @param spoken to the local network too, and not to the unicast targets alone */
    record BeaconSigned(byte[] beacon, boolean spoken) implements OfChannel {}

    record BeaconUnsigned() implements OfChannel {}

    /** This node's own record. */
    record RecordSigned(NodeRecord record) implements DiscoveryInput {}

    record RecordUnsigned() implements DiscoveryInput {}

    record InvitationSigned(Ask<Decoded<String>> ask, String uri) implements OfChannel {}

    record InvitationUnsigned(Ask<Decoded<String>> ask) implements OfChannel {}

    record AskBeacons(Ask<BeaconSnapshot> ask) implements DiscoveryInput, Question {}
}
