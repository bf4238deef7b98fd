package org.nonos.mesh.admin.rollout;

import org.jspecify.annotations.Nullable;

/**
 * Says how far the node has got with the patches of a release.
 *
 * @param finished is true if nothing is left to do
 * @param queued is true while the node works on another release
 * @param doneBytes counts the bytes that have been encoded
 * @param totalBytes counts the release once for each patch, and is 0 unless the work is running
 * @param problem says why a patch is missing, or is null
 */
public record PatchProgressJson(
        boolean finished,
        boolean queued,
        long doneBytes,
        long totalBytes,
        @Nullable String problem) {}
