package org.nonos.mesh.apps.releases.signal;

import java.util.List;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Gives signals the state and gossip layers. Calls block. Those that return a boolean return false for any failure. */
public interface HolderClient {

    /** Hands a record to one node over an anonymous circuit, and returns whether that node has taken it. */
    boolean offer(NodeId node, Holder record);

    /**
     * Gossips a record from this node, whose peers can then guess where it comes from. A node that has a full path, or has known one,
     * refuses that.
     */
    boolean gossip(Holder record);

    /** Returns whether the node has served correct chunks of the capsule, which were chosen at random. */
    boolean audit(NodeId node, Bytes32 capsule);

    /** Returns the nodes that are known to offer the capsule, without asking any. */
    List<NodeId> holders(Bytes32 capsule);

    long uploadedBytes(Bytes32 capsule);
}
