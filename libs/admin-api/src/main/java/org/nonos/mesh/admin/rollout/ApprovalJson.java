package org.nonos.mesh.admin.rollout;

/**
 * Describes what enough maintainers have approved. The release must be uploaded with this name, version and number of data shards.
 *
 * @param policy is the name that followers require, as {@code approved:ID}
 * @param requestedAtMillis orders the label's approvals
 * @param expiresAtMillis is when followers stop switching to the release
 * @param companionId is the capsule that carries the approvals
 */
public record ApprovalJson(
        String policy,
        int threshold,
        int members,
        String capsuleName,
        String version,
        int dataShards,
        long bytes,
        String shardRoot,
        long requestedAtMillis,
        long expiresAtMillis,
        String companionId) {}
