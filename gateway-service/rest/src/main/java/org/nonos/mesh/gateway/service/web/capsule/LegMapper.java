package org.nonos.mesh.gateway.service.web.capsule;

import java.util.Set;
import org.nonos.mesh.admin.capsule.LegJson;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.local.state.LegView;

/** Builds {@link LegJson}. */
public final class LegMapper {

    private static final Set<String> STANDING = Set.of("opening", "open", "draining");

    private LegMapper() {}

    /** @param running whether the fetch goes on: one that is over has no open legs, though padding may flow on briefly */
    static LegJson of(LegView leg, boolean running) {
        return new LegJson(
                leg.getNumber(),
                Params.onion(leg.getHolder()),
                leg.getPathList().stream().map(Params::onion).toList(),
                leg.getAnonymity(),
                running || !STANDING.contains(leg.getState()) ? leg.getState() : "closed",
                leg.getShards());
    }
}
