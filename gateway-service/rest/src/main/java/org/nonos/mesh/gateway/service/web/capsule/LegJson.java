package org.nonos.mesh.gateway.service.web.capsule;

import java.util.List;
import java.util.Set;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.local.state.LegView;

/**
 * A circuit over which a fetch gets shards.
 *
 * @param state opening, open, draining, closed, lost or lied
 */
public record LegJson(int number, String holder, List<String> path, String anonymity, String state, int shards) {

    private static final Set<String> STANDING = Set.of("opening", "open", "draining");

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
