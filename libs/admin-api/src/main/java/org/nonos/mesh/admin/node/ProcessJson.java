package org.nonos.mesh.admin.node;

import java.util.List;

/**
 * A process of the node, with the layers that run in it.
 *
 * @param cpuPercent the average since the previous measurement; 100 is one core
 * @param memoryBytes resident memory; 0 on systems other than Linux
 * @param memoryLimitBytes the container's limit, or else the memory of the machine
 */
public record ProcessJson(
        List<String> layers,
        double cpuPercent,
        long memoryBytes,
        long memoryLimitBytes,
        long heapBytes,
        long heapLimitBytes) {}
