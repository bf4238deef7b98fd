package org.nonos.mesh.admin.capsule;

import java.util.List;
import org.nonos.mesh.admin.JsonEnums;

/**
 * A circuit over which a fetch gets shards.
 *
 * @param state opening, open, draining, closed, lost or lied; none is open once the fetch is over
 * @param shards how many it delivered
 */
public record LegJson(int number, String holder, List<String> path, String anonymity, String state, int shards) {

    /** The values of {@code state}; {@code UNKNOWN} stands for any other. */
    public enum State {
        OPENING,
        OPEN,
        DRAINING,
        CLOSED,
        LOST,
        LIED,
        UNKNOWN
    }

    public State knownState() {
        return JsonEnums.parse(state, State.UNKNOWN);
    }
}
