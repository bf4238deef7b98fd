package org.nonos.mesh.admin.rollout;

import org.jspecify.annotations.Nullable;

/**
 * Says where a label stands after a publish, an undo or a promotion.
 *
 * @param changed is false if the label named this capsule already
 * @param retain is how many releases the label keeps, or 0 if it keeps all
 * @param pruned counts the copies that the node has just deleted
 * @param zoneCreated is true if the zone is new, so that no follower knows it
 * @param undelivered is true while no other node is known to have the change
 * @param incomplete is true while the change waits for a mirror, or the capsule is not yet protected from removal
 * @param lastsUntilMillis is when the label expires without this node, or 0 if no other node has it
 * @param patchProblem says why a patch is missing, or is null; the label has moved anyway
 * @param failedUnder is the label whose servers have refused this release, or null; the label has moved anyway
 */
public record LabelMoveJson(
        String name,
        RevisionJson revision,
        boolean changed,
        int retain,
        int pruned,
        boolean zoneCreated,
        boolean undelivered,
        boolean incomplete,
        long lastsUntilMillis,
        @Nullable String patchProblem,
        @Nullable String failedUnder) {}
