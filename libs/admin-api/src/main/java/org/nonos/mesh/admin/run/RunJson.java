package org.nonos.mesh.admin.run;

import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.JsonEnums;

/**
 * One run of a program.
 *
 * @param state running, ended: by itself, or failed
 * @param exitCode null unless it ended
 * @param failure a clause, or null
 * @param outputFiles the number of files and empty folders that it left in /out; null from an older node
 */
public record RunJson(
        String runId,
        String capsuleId,
        String state,
        @Nullable Integer exitCode,
        long steps,
        long mostSteps,
        @Nullable String failure,
        long startedAtMillis,
        @Nullable Integer outputFiles) {

    /** The values of {@code state}; {@code UNKNOWN} stands for any other. */
    public enum State {
        RUNNING,
        ENDED,
        FAILED,
        UNKNOWN
    }

    public State knownState() {
        return JsonEnums.parse(state, State.UNKNOWN);
    }
}
