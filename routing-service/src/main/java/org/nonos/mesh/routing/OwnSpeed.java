package org.nonos.mesh.routing;

import java.util.List;
import java.util.Map;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;

/** How fast peers say that this node sends, for its line on the roll. */
final class OwnSpeed {

    private static final int MIN_REPORTS = 3;
    private static final int MAX_REPORTS = 16;
    private static final int BYTES_PER_KILOBIT = 125;

    private final Map<NodeId, Long> reports = new BoundedMap<>(MAX_REPORTS);

    void reported(RoutingInput.LinkProbed probe) {
        if (probe.ownRate() >= BYTES_PER_KILOBIT) {
            reports.put(probe.peer(), probe.ownRate());
        }
    }

    /** The median, as 2ⁿ kbit/s; 0 while it is unknown. */
    int speedClass() {
        List<Long> sorted = reports.values().stream().sorted().toList();
        return sorted.size() < MIN_REPORTS
                ? 0
                : Math.getExponent((double) sorted.get(sorted.size() / 2) / BYTES_PER_KILOBIT);
    }
}
