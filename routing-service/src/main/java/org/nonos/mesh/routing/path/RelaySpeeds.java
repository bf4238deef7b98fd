package org.nonos.mesh.routing.path;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Tells a request that cares for speed what the published probes say of the relays.
 *
 * @param slowGroups holds groups of relays, slowest first. A path avoids each group if it then still hides as much.
 * @param shortfalls says how many times slower than the fastest one a relay is. It omits those that are about as fast.
 */
public record RelaySpeeds(List<Set<NodeId>> slowGroups, Map<NodeId, Double> shortfalls) {

    static final RelaySpeeds IGNORED = new RelaySpeeds(List.of(), Map.of());

    boolean hasSlowRelay(Path path) {
        return slowGroups.stream().anyMatch(group -> path.relays().stream().anyMatch(group::contains));
    }

    /** Returns a figure that is lower for a path with faster relays. */
    double cost(Path path) {
        return path.relays().stream()
                .mapToDouble(relay -> shortfalls.getOrDefault(relay, 1.0))
                .sum();
    }
}
