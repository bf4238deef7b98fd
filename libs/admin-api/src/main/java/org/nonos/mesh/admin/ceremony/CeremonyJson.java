package org.nonos.mesh.admin.ceremony;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.JsonEnums;

/**
 * A key ceremony. Turns count from 1.
 *
 * @param circuit its name; empty where unknown here
 * @param state listed: not verified here; running; complete; accepted: this node accepted the key; failed
 * @param contributions those that count
 * @param contributes whether this node does
 * @param next what happens next, in one sentence
 * @param work Work while this node computes, otherwise null
 * @param keyId of the accepted key, or null
 */
public record CeremonyJson(
        String ceremonyId,
        String circuit,
        String circuitId,
        int logSize,
        String starter,
        List<String> participants,
        int cyclesPerTurn,
        String state,
        List<ContributionJson> contributions,
        @Nullable TurnJson turn,
        boolean verifies,
        boolean contributes,
        String next,
        @Nullable WorkJson work,
        @Nullable String keyId) {

    /** The values of {@code state}; {@code UNKNOWN} stands for any other. */
    public enum State {
        LISTED,
        RUNNING,
        COMPLETE,
        ACCEPTED,
        FAILED,
        UNKNOWN
    }

    public State knownState() {
        return JsonEnums.parse(state, State.UNKNOWN);
    }
}
