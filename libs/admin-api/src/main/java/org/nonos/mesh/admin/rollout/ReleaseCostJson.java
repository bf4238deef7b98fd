package org.nonos.mesh.admin.rollout;

/**
 * Says how many bytes one follower downloads for a release, including the padding.
 *
 * @param updateBytes applies to a follower that has the previous release, and is 0 if there is no such release
 * @param firstDownloadBytes applies to a follower that has no release yet
 * @param unpatchedBytes is the cost of the whole capsule
 */
public record ReleaseCostJson(long updateBytes, long firstDownloadBytes, long unpatchedBytes) {}
