package org.nonos.mesh.admin.rollout;

import org.jspecify.annotations.Nullable;

/**
 * Describes a release before its upload. The node checks only what is given.
 *
 * @param ticket comes from {@link RolloutApi#begin}
 * @param bytes is the length of the upload
 * @param files counts the files and links, but not the folders
 * @param retain is the value that the release will set
 * @param allowShrink accepts a release that has lost most of its files
 * @param allowOlder accepts a publish that began before the label's latest change
 */
public record PlannedReleaseJson(
        @Nullable Long ticket,
        @Nullable Long bytes,
        @Nullable Integer files,
        @Nullable Integer retain,
        @Nullable Boolean allowShrink,
        @Nullable Boolean allowOlder) {}
