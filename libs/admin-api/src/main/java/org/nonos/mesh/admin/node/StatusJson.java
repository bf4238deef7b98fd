package org.nonos.mesh.admin.node;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The node and its layers.
 *
 * @param state null when the state layer does not answer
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
        String anonymity) {}
