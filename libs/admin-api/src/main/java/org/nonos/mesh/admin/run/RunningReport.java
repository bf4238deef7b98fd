package org.nonos.mesh.admin.run;

import org.jspecify.annotations.Nullable;

/**
 * Report of an outside runtime that it runs a capsule.
 *
 * @param digest of what runs
 * @param sinceMillis 0: now
 */
public record RunningReport(
        @Nullable String digest, @Nullable Long sinceMillis) {}
