package org.nonos.mesh.state.receipt;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The rings behind anonymous receipts, as encoded lists of members. */
public interface ReceiptRings {
    /** The root of the ring that a receipt names; empty for a named receipt. */
    Optional<Bytes32> rootIn(byte[] receipt);

    /** The members of a ring that the trust layer keeps now. */
    Optional<byte[]> current(Bytes32 root);

    /** Returns the nodes of a ring that the trust layer keeps now, or none. */
    List<NodeId> nodesOf(Bytes32 root);

    /** A checker that knows this ring alone; empty if the bytes, of unknown origin, are no list of members. */
    Optional<ReceiptChecker> checkerWith(byte[] members);
}
