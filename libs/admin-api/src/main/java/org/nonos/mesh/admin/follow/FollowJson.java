package org.nonos.mesh.admin.follow;

import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.JsonEnums;

/**
 * A label that a node follows. It holds no link. Times count from 1970, and are 0 where there is none.
 *
 * @param action {@code start} or {@code seed}
 * @param declared whether the follow comes from the node's settings
 * @param listed whether the node fetches and offers the versions in public
 * @param wanted the capsule that the label names
 * @param running the capsule that the node serves or seeds
 * @param previous the capsule that ran before, which stays pinned
 * @param switchAtMillis when the delay of the wanted version ends
 * @param confirmedAtMillis when another node last confirmed the label
 * @param stale whether the label has expired, is gone, or has not been confirmed for hours
 * @param problem why the wanted version does not run
 * @param problemCode the error code of that problem
 * @param lookupProblem why the last lookup did not confirm the label
 */
public record FollowJson(
        String name,
        String action,
        boolean declared,
        boolean listed,
        String state,
        @Nullable FollowedVersionJson wanted,
        @Nullable FollowedVersionJson running,
        @Nullable FollowedVersionJson previous,
        @Nullable String address,
        long switchAtMillis,
        long switchedAtMillis,
        long confirmedAtMillis,
        long expiresAtMillis,
        boolean stale,
        @Nullable String problem,
        @Nullable String problemCode,
        @Nullable String lookupProblem) {

    /** The values of {@code state}; {@code UNKNOWN} stands for any other. */
    public enum State {
        RESOLVING,
        WAITING,
        FETCHING,
        CURRENT,
        FAILED,
        UNKNOWN
    }

    public State knownState() {
        return JsonEnums.parse(state, State.UNKNOWN);
    }
}
