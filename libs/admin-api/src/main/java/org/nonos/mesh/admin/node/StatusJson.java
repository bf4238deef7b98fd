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
        boolean closed) {

    /** Creates the status of a node in an open mesh, as release 0.4.0 did. */
    public StatusJson(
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
            List<DiskJson> disks) {
        this(
                nodeId,
                onionAddress,
                version,
                realm,
                cycle,
                uptimeSeconds,
                links,
                peers,
                layers,
                state,
                anonymity,
                processes,
                disks,
                false);
    }

    /** Creates a status without processes and disks, as release 0.3.0 did. */
    public StatusJson(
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
            String anonymity) {
        this(
                nodeId,
                onionAddress,
                version,
                realm,
                cycle,
                uptimeSeconds,
                links,
                peers,
                layers,
                state,
                anonymity,
                List.of(),
                List.of());
    }
}
