package org.nonos.mesh.state.api;

import java.util.List;
import org.nonos.mesh.protocol.identity.NodeId;

/** One leg of a fetch: where it ends, through which relays (the destination last), and how many shards it brought. */
public record LegInfo(int number, NodeId holder, List<NodeId> path, String anonymity, LegState state, int shards) {

    public LegInfo {
        path = List.copyOf(path);
    }
}
