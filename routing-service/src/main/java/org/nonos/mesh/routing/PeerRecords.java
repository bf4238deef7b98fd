package org.nonos.mesh.routing;

import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.bound.TokenBuckets;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.OnionKemKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;

/**
 * Gets the records that circuits ask for with DIAL from the nodes themselves, and gives peers this node's. None is kept, so
 * that an answer's speed does not tell who was asked for before.
 */
final class PeerRecords {

    private static final int MOST_WANTED = 256;
    private static final int MOST_ASKING = 1_024;

    private final Nodes nodes;
    private final RelayDialler dialler;
    private final Set<NodeId> wanted = Collections.newSetFromMap(new NewestMap<>(MOST_WANTED));

    /** As many as a peer may open circuits. */
    private final TokenBuckets<NodeId> answers;

    private Optional<RollMessage> own = Optional.empty();

    PeerRecords(Nodes nodes, RelayDialler dialler, RoutingLimits limits) {
        this.nodes = nodes;
        this.dialler = dialler;
        this.answers = new TokenBuckets<>(limits.createsPerSecondPerPeer(), limits.createBurstPerPeer(), MOST_ASKING);
    }

    void own(byte[] record) {
        own = Optional.of(new RollMessage.OwnRecord(record));
    }

    void wanted(NodeId peer, long steadyMillis, Effects<RoutingEffect> out) {
        wanted.add(peer);
        if (nodes.find(peer).filter(Relay::linked).isPresent()) {
            linked(peer, out);
        } else {
            dialler.wanted(peer, steadyMillis, out);
        }
    }

    void linked(NodeId peer, Effects<RoutingEffect> out) {
        if (wanted.contains(peer)) {
            out.add(new RoutingEffect.Send(peer, new RollMessage.AskRecord()));
        }
    }

    void asked(NodeId peer, long steadyMillis, Effects<RoutingEffect> out) {
        own.ifPresent(record -> out.add(
                answers.take(peer, steadyMillis)
                        ? new RoutingEffect.Send(peer, record)
                        : new RoutingEffect.Refused("record-rate")));
    }

    void told(NodeId peer, byte[] record, Effects<RoutingEffect> out) {
        if (wanted.remove(peer)) {
            out.add(
                    signedBy(peer, record).isPresent()
                            ? new RoutingEffect.PeerRecord(peer, record)
                            : new RoutingEffect.RefuseLink(peer));
        }
    }

    /**
     * Both halves of the onion key in a record that a hop has brought. They must be those of the node's line, unless the record
     * is the later word: keys change once a week, and the line follows within minutes.
     */
    static Optional<byte[]> onionKey(Relay of, byte[] encoded, long nowMillis) {
        return signedBy(of.id(), encoded)
                .filter(record -> record.stamp().check(nowMillis).isOk())
                .flatMap(record -> onionKey(record)
                        .filter(key -> of.line()
                                .map(line -> line.onionKeys().equals(RollLine.hashOf(key))
                                        || record.stamp().issuedAtMillis() > line.issuedMillis())
                                .orElse(true)));
    }

    private static Optional<byte[]> onionKey(NodeRecord record) {
        Bytes32 point = record.facts().onionKey();
        OnionKemKey kem = record.onionKemKey();
        return point == null || kem == null
                ? Optional.empty()
                : Optional.of(new ByteWriter().bytes32(point).bytes(kem.bytes()).toArray());
    }

    private static Optional<NodeRecord> signedBy(NodeId node, byte[] encoded) {
        return NodeRecord.decode(encoded)
                .asOptional()
                .filter(record -> record.nodeId().equals(node));
    }
}
