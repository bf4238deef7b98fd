package org.nonos.mesh.admin.follow;

import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.JsonEnums;

/**
 * Describes one follow that reports. Its texts come from the follower.
 *
 * @param id stays the same for this follow of this node
 * @param node the address of the node that has signed the report
 * @param action {@code start}, {@code seed} or {@code folder}
 * @param wanted the id of the capsule that the server last saw under the label
 * @param running the id of the capsule that it runs
 * @param version the publisher's text for the running capsule
 * @param reason says why the wanted capsule does not run
 * @param cloned whether this node reports from several copies of its data folder
 * @param policy the first 8 digits of the newest policy that the server has accepted, or null if it does not say that it requires approvals
 * @param approvalExpiresAtMillis when the newest approvals that it has accepted expire, or 0
 */
public record RolloutServerJson(
        String id,
        String name,
        String node,
        String action,
        String state,
        @Nullable String wanted,
        @Nullable String running,
        String version,
        @Nullable String reason,
        long reportedAtMillis,
        boolean cloned,
        @Nullable String policy,
        long approvalExpiresAtMillis) {

    /** These are the values of {@code state}; {@code UNKNOWN} stands for any other. */
    public enum State {
        FAILED,
        SILENT,
        BEHIND,
        UPDATING,
        WAITING,
        CURRENT,
        UNKNOWN
    }

    public State knownState() {
        return JsonEnums.parse(state, State.UNKNOWN);
    }
}
