package org.nonos.mesh.admin.follow;

/**
 * A capsule that a followed label names or has named.
 *
 * @param version the publisher's own text; it is empty until the node has the manifest
 * @param revision the newest revision of the zone in which the node saw the label name this capsule
 * @param approvalExpiresAtMillis is when the approvals of a running version expire, or 0 if none are required
 */
public record FollowedVersionJson(String capsuleId, String version, long revision, long approvalExpiresAtMillis) {}
