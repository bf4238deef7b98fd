package org.nonos.mesh.routing.path;

import java.util.List;
import java.util.Set;
import org.nonos.mesh.protocol.identity.NodeId;

/** Which nodes are kept as first hops. */
public interface FirstHops {

    /** Those in use, the preferred first; when there are none, the first hop is drawn anew for each path. */
    List<NodeId> inOrder(long nowMillis);

    /** Returns the guards through which circuits to this destination should not begin while there is another way. */
    default Set<NodeId> avoidedFor(NodeId destination, long nowMillis) {
        return Set.of();
    }
}
