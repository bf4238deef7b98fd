package org.nonos.mesh.simulator.mesh;

import java.util.Map;
import java.util.TreeMap;

/** Measured numbers, of which many are equal. */
final class Distribution {

    private final Map<Long, Long> times = new TreeMap<>();
    private long count;

    void add(long value) {
        times.merge(value, 1L, Long::sum);
        count++;
    }

    long count() {
        return count;
    }

    /** The smallest value that this share of all does not exceed; 0 when there is none. */
    long at(double share) {
        long below = 0;
        for (Map.Entry<Long, Long> value : times.entrySet()) {
            below += value.getValue();
            if (below >= share * count) {
                return value.getKey();
            }
        }
        return 0;
    }
}
