package org.nonos.mesh.protocol.topology;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * The nodes for whose records room is reserved during a flood, ranked: trusted ones, one of each verified network, then those known
 * longest. Keys are free, but a key cannot be made older than those that are known already. Immutable.
 */
public final class EstablishedNodes {

    public static final EstablishedNodes NONE = new EstablishedNodes(List.of());

    /** The rank of every other node. */
    public static final int STRANGER = Integer.MAX_VALUE;

    private final Map<NodeId, Integer> ranks = new LinkedHashMap<>();

    public EstablishedNodes(List<NodeId> bestFirst) {
        bestFirst.forEach(node -> ranks.putIfAbsent(node, ranks.size()));
    }

    /** From 0, the best. */
    public int rankOf(NodeId node) {
        return ranks.getOrDefault(node, STRANGER);
    }

    public boolean contains(NodeId node) {
        return ranks.containsKey(node);
    }

    public List<NodeId> bestFirst() {
        return List.copyOf(ranks.keySet());
    }
}
