package org.nonos.mesh.admin.run;

import org.jspecify.annotations.Nullable;

/**
 * One run of a program.
 *
 * @param state running, ended: by itself, or failed
 * @param exitCode null unless it ended
 * @param failure a clause, or null
 */
public record RunJson(
        String runId,
        String capsuleId,
        String state,
        @Nullable Integer exitCode,
        long steps,
        long mostSteps,
        @Nullable String failure,
        long startedAtMillis) {}
