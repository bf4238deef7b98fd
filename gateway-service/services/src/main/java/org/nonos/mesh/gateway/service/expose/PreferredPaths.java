package org.nonos.mesh.gateway.service.expose;

import java.util.Collections;
import java.util.Map;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Which of an isolation token's paths to a destination has proved fastest. Tokens learn nothing from each other. Thread-safe. */
final class PreferredPaths {
    private static final int MAX_TARGETS = 1_024;

    private record Target(Bytes32 destination, String isolation) {}

    private final Map<Target, Integer> preferred = Collections.synchronizedMap(new BoundedMap<>(MAX_TARGETS));

    Order of(Bytes32 destination, String isolation) {
        return new Order(new Target(destination, isolation));
    }

    /** The paths of one stream's legs: the preferred one has changed places with the first, so no path is added. */
    final class Order {
        private final Target target;
        private final int first;

        private Order(Target target) {
            this.target = target;
            this.first = preferred.getOrDefault(target, 0);
        }

        /** Legs of different indexes never share a circuit. */
        String isolation(int legIndex) {
            int path = pathOf(legIndex);
            return path == 0 ? target.isolation() : target.isolation() + "/leg/" + path;
        }

        void prefer(int legIndex) {
            preferred.put(target, pathOf(legIndex));
        }

        private int pathOf(int legIndex) {
            if (legIndex == 0) {
                return first;
            }
            return legIndex == first ? 0 : legIndex;
        }
    }
}
