package org.nonos.mesh.discovery;

import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * A peer that this node has dialled without a mediator, or whose invitation the operator has accepted.
 *
 * @param named are the invitation's endpoints with host names, which this node may therefore look up
 */
record DiallablePeer(NodeId node, List<String> named) {

    static final String TABLE = "diallable";

    /** This is the longest host name with a port. */
    private static final int MAX_NAMED_CHARS = 261;

    DiallablePeer {
        named = named.stream().limit(KnownNode.MAX_DIAL_ENDPOINTS).toList();
    }

    byte[] encode() {
        ByteWriter out = new ByteWriter().bytes(node.toArray()).u8(named.size());
        named.forEach(out::text);
        return out.toArray();
    }

    static Decoded<DiallablePeer> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        NodeId node = new NodeId(in.bytes32());
        int count = in.u8();
        if (count > KnownNode.MAX_DIAL_ENDPOINTS) {
            in.fail("too-many-items", count + " endpoints");
        }
        List<String> named = new ArrayList<>();
        for (int i = 0; i < count && !in.failed(); i++) {
            named.add(in.text(MAX_NAMED_CHARS));
        }
        return in.finish(() -> new DiallablePeer(node, named));
    }
}
