package org.nonos.mesh.admin.rollout;

import org.jspecify.annotations.Nullable;

/**
 * Holds what a request for approval must take from the publisher's node.
 *
 * @param zoneId identifies the zone, but does not allow reading it
 * @param zoneCreated is true if the zone was created for this request
 * @param requestedAtMillis is the node's time, which orders the label's approvals
 * @param capsuleName is the name of the label's latest capsule, which the next one should keep
 * @param policy is the policy of the label's present approvals, which the next ones must use or succeed
 */
public record ApprovalBasisJson(
        String zoneId,
        boolean zoneCreated,
        long requestedAtMillis,
        @Nullable String capsuleName,
        @Nullable String policy) {}
