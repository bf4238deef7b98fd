package org.nonos.mesh.admin.rollout;

import org.jspecify.annotations.Nullable;

/**
 * Answers the beginning of a publish.
 *
 * @param ticket orders this publish among the label's changes
 * @param capsuleName is the name of the label's latest capsule, which the next one should keep
 * @param closed whether the mesh needs a realm key
 * @param needsApprovals is true if the label moves only with approvals
 */
public record PublishTicketJson(long ticket, @Nullable String capsuleName, boolean closed, boolean needsApprovals) {

    /** Creates the answer of a node in an open mesh. */
    public PublishTicketJson(long ticket, @Nullable String capsuleName) {
        this(ticket, capsuleName, false, false);
    }
}
