package org.nonos.mesh.admin.rollout;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lists the moves of a label.
 *
 * @param retain is how many releases the label keeps, or 0 if it keeps all
 * @param revisions begins with the oldest revision that the node remembers
 * @param approval describes the approvals that the label carries now, or is null
 */
public record ReleaseHistoryJson(
        String name,
        int retain,
        List<RevisionJson> revisions,
        @Nullable ApprovalJson approval) {}
