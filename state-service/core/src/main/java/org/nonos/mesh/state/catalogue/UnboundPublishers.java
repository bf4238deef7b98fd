package org.nonos.mesh.state.catalogue;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Holds the publishers who have attached a proof to other bytes. This node serves their capsules only once they are complete. Other
 * nodes can observe that, so only a listed fetch may add a publisher.
 */
public final class UnboundPublishers {
    static final int MAX_PUBLISHERS = 4_096;

    private final LinkedHashSet<NodeId> publishers = new LinkedHashSet<>();

    public boolean contains(NodeId publisher) {
        return publishers.contains(publisher);
    }

    /** Adds the publisher, and evicts the first entry if the table is full. */
    public List<Write> add(NodeId publisher) {
        List<Write> writes = new ArrayList<>();
        if (publishers.add(publisher)) {
            writes.add(Write.put(Tables.UNBOUND_PUBLISHER, publisher.toArray(), new byte[] {1}));
        }
        if (publishers.size() > MAX_PUBLISHERS) {
            writes.add(Write.delete(
                    Tables.UNBOUND_PUBLISHER, publishers.removeFirst().toArray()));
        }
        return writes;
    }

    /** Takes a row back from the store, and returns false if it is damaged. */
    public boolean restore(byte[] key) {
        return key.length == Bytes32.LENGTH && publishers.add(new NodeId(Bytes32.of(key)));
    }
}
