package org.nonos.mesh.admin.rollout;

import org.jspecify.annotations.Nullable;

/**
 * Describes one move of a label.
 *
 * @param revision counts the label's moves from 1
 * @param atMillis is when the label moved
 * @param version is the capsule's version label, or empty if the node has never known the capsule
 * @param bytes is the capsule's length, or 0 if that is unknown
 * @param cause is publish, set, undo, promote, or found (the label moved without a record, for example before an upgrade)
 * @param source is the revision that an undo restored, or the label that was promoted; otherwise it is empty
 * @param current is true if the label is at this revision now
 * @param held is true if the node has a copy of the capsule
 * @param cost is what followers had to download when the label moved, or null if that is unknown
 * @param outcome is pending, complete, failed or unhealthy (it has failed after it completed), or null if no server has reported on this revision
 * @param visibility is private if only the holders of the zone's link can read the capsule, public if every node can, or null if the node does not know the capsule
 */
public record RevisionJson(
        long revision,
        long atMillis,
        String capsuleId,
        String version,
        long bytes,
        String cause,
        String source,
        boolean current,
        boolean held,
        @Nullable ReleaseCostJson cost,
        @Nullable String outcome,
        @Nullable String visibility) {}
