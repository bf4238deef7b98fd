package org.nonos.mesh.gateway.event;

import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * Names the operator events of one topic that a node has sent between two of its starts. A restored or copied node thus never uses a
 * batch's number twice.
 *
 * @param run tells the issuer's starts apart, and rises with each unless the issuer has lost its journal
 */
public record FeedId(Topic topic, long run) {
    /** The events of this run were stored without a batch's signatures, so they are not offered to peers. */
    public static final long LOCAL_RUN = 0;

    /** Names the events of one type from one issuer. Readers get those events in their order. */
    public record Topic(NodeId issuer, String type) {}

    NodeId issuer() {
        return topic.issuer();
    }

    ByteWriter writeTo(ByteWriter out) {
        return out.bytes32(issuer().key()).text(topic.type()).u63(run);
    }

    byte[] key() {
        return writeTo(new ByteWriter()).toArray();
    }

    static FeedId read(ByteReader in) {
        return new FeedId(new Topic(new NodeId(in.bytes32()), in.text(OperatorEvent.MAX_TYPE_BYTES)), in.u63());
    }
}
