package org.nonos.mesh.admin.follow;

import org.jspecify.annotations.Nullable;

/**
 * What a running {@code mesh follow} tells its node.
 *
 * @param follow the entry for the list of follows
 * @param zoneId the zone of the followed label, or null for a shared folder
 * @param label the followed label, or null for a shared folder
 * @param accepted whether the command has found that the running capsule meets its requirement
 * @param next the id of the capsule that the command is about to fetch, which the node then keeps for it
 */
public record FolderReportJson(
        FollowJson follow,
        @Nullable String zoneId,
        @Nullable String label,
        boolean accepted,
        @Nullable String next) {}
