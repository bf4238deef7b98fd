package org.nonos.mesh.routing.path;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;

/** Nodes at which a circuit failed a moment ago: other paths are tried first. Bounded; the oldest goes. */
public final class Suspects {

    private static final int MOST = 256;
    private static final long AVOID_MILLIS = 30_000;

    private static final long WITHHELD_MILLIS = 600_000;

    private final Map<NodeId, Long> untilMillis = new BoundedMap<>(MOST);
    private final Map<NodeId, Long> withheldUntilMillis = new BoundedMap<>(MOST);

    public void add(NodeId node, long steadyMillis) {
        untilMillis.put(node, steadyMillis + AVOID_MILLIS);
    }

    /** It, or its neighbour on a circuit, has kept a fare. A handshake that works does not clear that. */
    public void withheld(NodeId node, long steadyMillis) {
        withheldUntilMillis.put(node, steadyMillis + WITHHELD_MILLIS);
    }

    public void clear(NodeId node) {
        untilMillis.remove(node);
    }

    Set<NodeId> at(long steadyMillis) {
        untilMillis.values().removeIf(until -> until <= steadyMillis);
        withheldUntilMillis.values().removeIf(until -> until <= steadyMillis);
        return Stream.concat(untilMillis.keySet().stream(), withheldUntilMillis.keySet().stream())
                .collect(Collectors.toUnmodifiableSet());
    }
}
