package org.nonos.mesh.admin.run;

import org.jspecify.annotations.Nullable;

/**
 * Report of an outside runtime that it runs a capsule.
 *
 * @param digest of what runs
 * @param sinceMillis 0: now
 * @param leaseSeconds after which the report is removed unless it is repeated; without it, the report stays
 */
public record RunningReport(
        @Nullable String digest,
        @Nullable Long sinceMillis,
        @Nullable Long leaseSeconds) {

    /** Creates a report that stays until it is removed. */
    public RunningReport(@Nullable String digest, @Nullable Long sinceMillis) {
        this(digest, sinceMillis, null);
    }
}
