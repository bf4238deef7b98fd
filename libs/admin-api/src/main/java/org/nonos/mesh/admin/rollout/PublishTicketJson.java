package org.nonos.mesh.admin.rollout;

import org.jspecify.annotations.Nullable;

/**
 * Answers the beginning of a publish.
 *
 * @param ticket orders this publish among the label's changes
 * @param capsuleName is the name of the label's latest capsule, which the next one should keep
 * @param closed whether the mesh needs a realm key
 * @param needsApprovals is true if the label moves only with approvals
 * @param failedCapsuleId is the label's capsule if a server has refused it; an upload of the same content then gets a new id, once the proof cycle of that capsule has ended
 * @param nextCycleInMillis is the time until the node's next proof cycle begins
 */
public record PublishTicketJson(
        long ticket,
        @Nullable String capsuleName,
        boolean closed,
        boolean needsApprovals,
        @Nullable String failedCapsuleId,
        long nextCycleInMillis) {}
