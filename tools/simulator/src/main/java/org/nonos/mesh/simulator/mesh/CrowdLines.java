package org.nonos.mesh.simulator.mesh;

import java.util.List;

/**
 * Describes the lines of a crowd more closely than its plan does.
 *
 * @param uplinksMbit has a rate for each node by its number, or is empty if the rates of the plan apply
 * @param delayMillis the one-way delay of every link, or 0 for the simulator's usual delays of 5 to 85 ms
 */
record CrowdLines(List<Integer> uplinksMbit, int delayMillis) {

    static final CrowdLines USUAL = new CrowdLines(List.of(), 0);

    /** Returns the mean uplink of all nodes but the publisher, from which a plan computes its bound. */
    double fetcherMbit() {
        return uplinksMbit.stream()
                .skip(1)
                .mapToInt(Integer::intValue)
                .average()
                .orElseThrow();
    }
}
