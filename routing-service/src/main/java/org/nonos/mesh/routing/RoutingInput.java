package org.nonos.mesh.routing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.onion.circuit.CircuitEnd;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.onion.circuit.TransferLeg;
import org.nonos.mesh.onion.handshake.OnionKeyCertificate;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.FromAfar;
import org.nonos.mesh.protocol.core.Question;
import org.nonos.mesh.protocol.discovery.Capability;
import org.nonos.mesh.protocol.discovery.CycleAnchor;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.LinkState;
import org.nonos.mesh.protocol.topology.RollEntry;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.protocol.trust.PrivateScore;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.path.FareOffer;
import org.nonos.mesh.routing.topology.ZoneNode;

/** What routing hears. */
public sealed interface RoutingInput {

    /** Time passes; four times a second. */
    record Tick() implements RoutingInput {}

    /** This node's own onion keys: from here on it can relay. */
    record OnionKeysReady(OnionKeys keys) implements RoutingInput {}

    /** Gives this node's certificate of the present period, as the gateway has signed it. */
    record OwnCertificate(byte[] encoded) implements RoutingInput {}

    /** Answers {@link RoutingEffect.CompareWithLinkPins} with the certificates that contradict no pin. */
    record LinkPinsAgree(List<OnionKeyCertificate> certificates) implements RoutingInput {}

    /** The operator wants the node's post-quantum key forgotten. The answer says whether it was pinned. */
    record Unpin(Ask<Boolean> ask, NodeId node) implements RoutingInput {}

    /** The line to the forwarding plane stands, and no circuit of before. */
    record CircuitLineUp() implements RoutingInput {}

    /** The line broke, and all circuits with it. */
    record CircuitLineDown() implements RoutingInput {}

    /** The attachment to the gateway broke: no link is known to stand. */
    record LinksUnknown() implements RoutingInput {}

    /** @param remoteAddress "host:port" */
    record LinkUp(NodeId peer, String remoteAddress) implements RoutingInput {}

    record LinkDown(NodeId peer) implements RoutingInput {}

    /** Answers {@link RoutingEffect.CheckAddress}. */
    record AddressChecked(NodeId node, Endpoint endpoint, boolean proven) implements RoutingInput {}

    /** Whether the gateway dials onion addresses only. */
    record Hidden(boolean hidden) implements RoutingInput {}

    /** Says whether the gateway links only with nodes that have the realm key. */
    record MeshClosed(boolean closed) implements RoutingInput {}

    /** A dial of any layer. */
    record DialFailed(NodeId peer) implements RoutingInput {}

    /** A circuit is to be extended to a node with which there is no link. */
    record LinkWanted(NodeId peer) implements RoutingInput, FromAfar {}

    /** A circuit asks for a link with this node, and for its record. */
    record RecordWanted(NodeId peer) implements RoutingInput, FromAfar {}

    /** This node's own, as signed. */
    record OwnRecord(byte[] record) implements RoutingInput {}

    /** What a circuit's last hop gives as the record of the next. */
    record OriginDialled(long handle, byte[] record) implements RoutingInput {}

    record LinkQuality(NodeId peer, long rttMicros, long bytesPerSecond) implements RoutingInput {}

    /** What a link's rate probes found, in bytes a second; 0 where there was none. */
    record LinkProbed(NodeId peer, long peerRate, long ownRate) implements RoutingInput {}

    /** Answered with the factor by which each is drawn less often. */
    record AskSlowRelays(Ask<Map<NodeId, Double>> ask) implements RoutingInput, Question {}

    /**
     * @param onionKey both halves of it, as {@link OnionKeys#publicKey} has them; of another length: the node can be no hop
     * @param capabilities bits of {@link Capability}
     */
    record RecordSeen(NodeId node, byte[] onionKey, List<String> endpoints, long capabilities) implements RoutingInput {

        /** Of a node that relays and takes no fares. */
        public RecordSeen(NodeId node, byte[] onionKey, List<String> endpoints) {
            this(node, onionKey, endpoints, Capability.bits(Set.of(Capability.RELAY)));
        }
    }

    /** The bandwidth class in the record that was seen. */
    record BandwidthClaimed(NodeId node, int bandwidthClass) implements RoutingInput {}

    /** Who told us of a node whose record was seen. */
    record Introduced(NodeId node, NodeId introducer) implements RoutingInput {}

    /** How a node of which a record was seen closed its last cycle. */
    record AnchorSeen(NodeId node, CycleAnchor anchor) implements RoutingInput {}

    /** The anchors that this node's own record names now. */
    record OwnAnchor(CycleAnchor anchor) implements RoutingInput {}

    /** This node's newest anchor, whether or not its record has it. */
    record CycleClosed(long cycle, Bytes32 anchor) implements RoutingInput {}

    /**
     * Peers have dialled this node.
     *
     * @param endpoints where, those that most have named first
     * @param relays whether the operator lets it relay
     */
    record Reached(List<Endpoint> endpoints, boolean relays) implements RoutingInput {}

    record RecordGone(NodeId node) implements RoutingInput {}

    record TrustChanged(NodeId node, TrustLevel verdict, double score) implements RoutingInput {}

    /** Gives all nodes that the operator has banned. */
    record BansChanged(Set<NodeId> banned) implements RoutingInput {}

    /** What trust's private tally says of a node: for this node's own paths alone. */
    record TallyChanged(PrivateScore score) implements RoutingInput {}

    /** A link-state from gossip, as bytes of unknown origin. */
    record LinkStateIn(byte[] encoded) implements RoutingInput, FromAfar {}

    /** The list that was to be signed; empty when the signer did not answer. */
    record LinkStateSigned(Optional<LinkState> state) implements RoutingInput {}

    /** Gossip did not take our list. */
    record LinkStateUnpublished() implements RoutingInput {}

    /** A line or a door list from gossip, as bytes of unknown origin. */
    record RollLineIn(byte[] encoded) implements RoutingInput, FromAfar {}

    /** The own line or door list that was to be signed; empty when the signer did not answer. */
    record RollLineSigned(Optional<RollEntry> line) implements RoutingInput {}

    /** Gossip did not take our line. */
    record RollLineUnpublished() implements RoutingInput {}

    /** A frame of this layer from a linked peer. */
    record FrameIn(NodeId peer, int message, byte[] payload) implements RoutingInput, FromAfar {}

    /** A peer asks us to be a hop. */
    record CreateIn(long request, NodeId peer, byte[] handshake, long arrivedAtMillis)
            implements RoutingInput, FromAfar {}

    record OriginCreated(long handle, byte[] reply) implements RoutingInput {}

    record OriginExtended(long handle, byte[] reply) implements RoutingInput {}

    /** @param hop how many hops had answered */
    record CircuitClosed(long handle, CircuitEnd end, int hop) implements RoutingInput {}

    record CircuitUse(long handle, long bytesIn, long bytesOut, int openStreams, int paidHops, long spentUnits)
            implements RoutingInput {

        /** Of one that pays nothing. */
        public CircuitUse(long handle, long bytesIn, long bytesOut, int openStreams) {
            this(handle, bytesIn, bytesOut, openStreams, 0, 0);
        }
    }

    /** That hop, counted from 0, has not confirmed its share, so it or the one before it keeps the fare. */
    record FareWithheld(long handle, int hop) implements RoutingInput {}

    /** Says that bytes are trickling through this node's line, and that answers may wait behind them. */
    record LineSlow() implements RoutingInput {}

    /** Says that the link to this peer trickles, for which either end's line may be the reason. */
    record LinkSlow(NodeId peer) implements RoutingInput {}

    /** That hop, counted from 0, will stop within seconds. */
    record CircuitDraining(long handle, int hop) implements RoutingInput {}

    /** From trust. */
    record Stance(FeeStance stance) implements RoutingInput {}

    record AskZoneNodes(Ask<List<ZoneNode>> ask) implements RoutingInput, Question {}

    record AskMarket(Ask<List<FareOffer>> ask) implements RoutingInput, Question {}

    /**
     * Wants a circuit to the destination. What can be refused: "destination-self", "destination-unknown",
     * "destination-distrusted", "busy", "no-path", "build-failed" or "gateway-away", each with a sentence for the operator.
     */
    record Acquire(Ask<Decoded<LentCircuit>> ask, NodeId destination, Set<NodeId> avoid) implements RoutingInput {}

    /**
     * Wants {@code legs} circuits with as few relays in common as can be; leg i ends at destination i modulo their
     * number. Refused as {@link Acquire} is, and only where no leg could be had.
     *
     */
    record AcquireSet(
            Ask<Decoded<LentSet>> ask,
            List<NodeId> destinations,
            int legs,
            Set<NodeId> avoid,
            FareOrder fare,
            CircuitPurpose purpose,
            String hostedService,
            Optional<Ask<Decoded<LentCircuit>>> early,
            TransferLeg place,
            Secrecy secrecy)
            implements RoutingInput {

        /** Asks with the secrecy that is usual for the purpose. */
        public AcquireSet(
                Ask<Decoded<LentSet>> ask,
                List<NodeId> destinations,
                int legs,
                Set<NodeId> avoid,
                FareOrder fare,
                CircuitPurpose purpose,
                String hostedService,
                Optional<Ask<Decoded<LentCircuit>>> early,
                TransferLeg place) {
            this(ask, destinations, legs, avoid, fare, purpose, hostedService, early, place, purpose.usualSecrecy());
        }

        /** With no legs in other requests. */
        public AcquireSet(
                Ask<Decoded<LentSet>> ask,
                List<NodeId> destinations,
                int legs,
                Set<NodeId> avoid,
                FareOrder fare,
                CircuitPurpose purpose,
                String hostedService,
                Optional<Ask<Decoded<LentCircuit>>> early) {
            this(ask, destinations, legs, avoid, fare, purpose, hostedService, early, TransferLeg.NONE);
        }

        /** Answered all at once. Otherwise {@code early} gets the legs that are ready before the rest, and {@code ask} the others. */
        public AcquireSet(
                Ask<Decoded<LentSet>> ask,
                List<NodeId> destinations,
                int legs,
                Set<NodeId> avoid,
                FareOrder fare,
                CircuitPurpose purpose,
                String hostedService) {
            this(ask, destinations, legs, avoid, fare, purpose, hostedService, Optional.empty());
        }

        /** For no service that this node hosts, and so without vanguards. */
        public AcquireSet(
                Ask<Decoded<LentSet>> ask,
                List<NodeId> destinations,
                int legs,
                Set<NodeId> avoid,
                FareOrder fare,
                CircuitPurpose purpose) {
            this(ask, destinations, legs, avoid, fare, purpose, "");
        }

        /** Of general circuits. */
        public AcquireSet(
                Ask<Decoded<LentSet>> ask, List<NodeId> destinations, int legs, Set<NodeId> avoid, FareOrder fare) {
            this(ask, destinations, legs, avoid, fare, CircuitPurpose.GENERAL);
        }

        /** Of ordinary circuits. */
        public AcquireSet(Ask<Decoded<LentSet>> ask, List<NodeId> destinations, int legs, Set<NodeId> avoid) {
            this(ask, destinations, legs, avoid, FareOrder.USUAL);
        }
    }

    /** Who asked has gone. */
    record AcquireCancelled(Ask<?> ask) implements RoutingInput {}

    /**
     * @param suspect the hop that is to blame, if the user knows
     */
    record Release(long handle, CircuitOutcome outcome, Optional<NodeId> suspect) implements RoutingInput {
        public Release(long handle, CircuitOutcome outcome) {
            this(handle, outcome, Optional.empty());
        }
    }

    record Describe(Ask<RoutingView> ask) implements RoutingInput, Question {}
}
