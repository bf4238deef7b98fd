package org.nonos.mesh.gateway.follow;

import java.util.Optional;

/**
 * One follow as its operator sees it.
 *
 * @param ageMillis the time since another node confirmed the label, or since the follow was opened if none has
 * @param switches the number of versions taken since the node started
 */
public record FollowStatus(
        FollowState state,
        Phase phase,
        boolean stale,
        long ageMillis,
        long switches,
        Optional<FollowFailure> problem,
        Optional<String> lookupProblem) {

    /** How far the follow has come with the wanted version. */
    public enum Phase {
        RESOLVING,
        WAITING,
        FETCHING,
        CURRENT,
        FAILED
    }

    public String name() {
        return state.spec().name().text();
    }
}
