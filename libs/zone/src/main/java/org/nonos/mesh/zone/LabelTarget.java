package org.nonos.mesh.zone;

import java.util.Optional;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.wire.Bytes32;

/** What a {@link Label} points to. */
public sealed interface LabelTarget {

    /** Delegation. It discloses the address to all readers of the delegating zone. */
    record Zone(ZoneAddress address) implements LabelTarget {}

    /** @param privateSource is present if the capsule is private, and is the node that has released it */
    record Capsule(Bytes32 capsuleId, Optional<NodeId> privateSource) implements LabelTarget {

        /** Names a public capsule. */
        public Capsule(Bytes32 capsuleId) {
            this(capsuleId, Optional.empty());
        }
    }

    /** A hidden service, whose address {@code toString} omits. */
    record Service(ServiceAddress address) implements LabelTarget {

        @Override
        public String toString() {
            return "Service[]";
        }
    }

    record Node(NodeId nodeId) implements LabelTarget {}
}
