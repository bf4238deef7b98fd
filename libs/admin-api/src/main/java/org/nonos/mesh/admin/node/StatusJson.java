package org.nonos.mesh.admin.node;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The node and its layers.
 *
 * @param state null when the state layer does not answer
 * @param closed whether the mesh needs a realm key
 */
public record StatusJson(
        String nodeId,
        String onionAddress,
        String version,
        String realm,
        long cycle,
        long uptimeSeconds,
        int links,
        int peers,
        List<LayerJson> layers,
        @Nullable RootsJson state,
        String anonymity,
        List<ProcessJson> processes,
        List<DiskJson> disks,
        boolean closed) {}
