package org.nonos.mesh.routing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.onion.handshake.OnionKeyCertificate;
import org.nonos.mesh.protocol.core.Answered;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Durable;
import org.nonos.mesh.protocol.core.Signing;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.topology.DoorList;
import org.nonos.mesh.protocol.topology.LinkState;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.protocol.topology.Storers;
import org.nonos.mesh.protocol.topology.ZoneRoles;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.path.FareOffer;
import org.nonos.mesh.routing.path.Path;
import org.nonos.mesh.routing.topology.ZoneNode;

/** What routing wants done. */
public sealed interface RoutingEffect {

    record Persist(List<Write> writes) implements RoutingEffect, Durable {}

    /** A link with a guard, a door or the next hop of a circuit is wanted. */
    record Dial(NodeId peer, List<String> endpoints) implements RoutingEffect {}

    /** The link that is about to be dialled is to be closed like one for circuits, once it is unused. */
    record ExpectBriefLink(NodeId peer) implements RoutingEffect {}

    /** Find out whether that node answers a TLS handshake there, without making a link. */
    record CheckAddress(NodeId node, Endpoint endpoint) implements RoutingEffect {}

    /** Circuits that wait for a link with this node wait in vain. */
    record RefuseLink(NodeId peer) implements RoutingEffect {}

    /** For the circuits that have asked for it; verified. */
    record PeerRecord(NodeId peer, byte[] record) implements RoutingEffect {}

    /** Asks the circuit's last hop for the record of the next. */
    record DialOrigin(long handle, NodeId nextHop) implements RoutingEffect {}

    record CreateOrigin(long handle, NodeId firstHop, byte[] handshake) implements RoutingEffect {}

    record ExtendOrigin(long handle, NodeId nextHop, byte[] handshake) implements RoutingEffect {}

    /** Secret. */
    record InstallHop(long handle, byte[] keyMaterial) implements RoutingEffect {
        @Override
        public String toString() {
            return "InstallHop[" + handle + "]";
        }
    }

    record OriginReady(long handle, Path path, FareOrder fare) implements RoutingEffect {}

    record DestroyOrigin(long handle, String reason) implements RoutingEffect {}

    /** Secret. */
    record InstallRelay(long request, byte[] keyMaterial, byte[] reply) implements RoutingEffect {
        @Override
        public String toString() {
            return "InstallRelay[" + request + "]";
        }
    }

    record RefuseRelay(long request, String reason) implements RoutingEffect {}

    /** Where nobody waits any more the circuit is to be released. */
    record Acquired(Ask<Decoded<LentCircuit>> to, Decoded<LentCircuit> answer)
            implements RoutingEffect, Answered<Decoded<LentCircuit>> {}

    /** As {@link Acquired}. */
    record AcquiredSet(Ask<Decoded<LentSet>> to, Decoded<LentSet> answer)
            implements RoutingEffect, Answered<Decoded<LentSet>> {}

    record Described(Ask<RoutingView> to, RoutingView answer) implements RoutingEffect, Answered<RoutingView> {}

    record ZoneNodesListed(Ask<List<ZoneNode>> to, List<ZoneNode> answer)
            implements RoutingEffect, Answered<List<ZoneNode>> {}

    record SlowRelaysListed(Ask<Map<NodeId, Double>> to, Map<NodeId, Double> answer)
            implements RoutingEffect, Answered<Map<NodeId, Double>> {}

    record Market(Ask<List<FareOffer>> to, List<FareOffer> answer)
            implements RoutingEffect, Answered<List<FareOffer>> {}

    /** What this node says of its links. */
    record SignLinkState(long sequence, long cycle, long expiresAtMillis, List<LinkState.Edge> edges)
            implements RoutingEffect, Signing<RoutingInput> {
        @Override
        public RoutingInput signedBy(Signer signer) {
            return new RoutingInput.LinkStateSigned(
                    Optional.of(LinkState.signed(signer, sequence, cycle, expiresAtMillis, edges)));
        }

        @Override
        public RoutingInput unsigned() {
            return new RoutingInput.LinkStateSigned(Optional.empty());
        }
    }

    record PublishLinkState(byte[] encoded) implements RoutingEffect {}

    /** This node's line on the roll. */
    record SignRollLine(RollLine.Claim claim, int lowestFare, ZoneRoles zoneRoles)
            implements RoutingEffect, Signing<RoutingInput> {
        @Override
        public RoutingInput signedBy(Signer signer) {
            return new RoutingInput.RollLineSigned(Optional.of(RollLine.signed(signer, claim, lowestFare, zoneRoles)));
        }

        @Override
        public RoutingInput unsigned() {
            return new RoutingInput.RollLineSigned(Optional.empty());
        }
    }

    /** This node's door list. */
    record SignDoors(long issuedMillis, List<NodeId> doors) implements RoutingEffect, Signing<RoutingInput> {
        @Override
        public RoutingInput signedBy(Signer signer) {
            return new RoutingInput.RollLineSigned(Optional.of(DoorList.signed(signer, issuedMillis, doors)));
        }

        @Override
        public RoutingInput unsigned() {
            return new RoutingInput.RollLineSigned(Optional.empty());
        }
    }

    /** A line or a door list. */
    record PublishRollLine(byte[] encoded) implements RoutingEffect {}

    /** A frame of this layer to a linked peer that understands it. */
    record Send(NodeId peer, RollMessage message) implements RoutingEffect {}

    /** Sends a frame about certificates to one or more linked peers. */
    record SendCertificates(List<NodeId> peers, CertificateMessage message) implements RoutingEffect {}

    /** Asks the gateway whether a link or an invitation has pinned other keys for these nodes. */
    record CompareWithLinkPins(List<OnionKeyCertificate> certificates) implements RoutingEffect {}

    record Unpinned(Ask<Boolean> to, Boolean answer) implements RoutingEffect, Answered<Boolean> {}

    /** For trust's private tally, in class RELAY: MiB passed on, or circuits that failed at this node. */
    record Observe(NodeId subject, int positive, int negative, String reason) implements RoutingEffect {}

    /** Who keeps records now. */
    record StorersChanged(Storers storers) implements RoutingEffect {}

    /** Something was refused; for the counter. */
    record Refused(String reason) implements RoutingEffect {}

    /** For the operator's page; holds no secrets. */
    record Event(String type, Map<String, String> attributes) implements RoutingEffect {}

    /** A circuit took so long to build. */
    record Built(long buildMillis) implements RoutingEffect {}

    /** A circuit could not be built; the reason is short and countable. */
    record BuildFailed(String reason) implements RoutingEffect {}

    /** How things stand; after every tick that had work to do. */
    record Facts(RoutingFacts facts) implements RoutingEffect {}
}
