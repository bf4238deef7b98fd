package org.nonos.mesh.admin.rollout;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks for a label to go back. Without a target, it goes back to the previous release, unless that one has failed or an undo has just left it.
 *
 * @param toRevision is a revision of the history; 0 means the previous release
 * @param to is the whole or short id of a capsule in the history
 * @param allowMissing accepts a capsule that the node does not know, or that nobody offers any more
 * @param noPatches moves the label without making patches
 * @param approvals holds the text of each maintainer's approval
 * @param lastGood goes to the newest release whose rollout has completed, and excludes a target
 * @param ifCurrent is the whole or short id of the release to take back; the node refuses to replace any other
 */
public record UndoJson(
        @Nullable Long toRevision,
        @Nullable String to,
        @Nullable Boolean allowMissing,
        @Nullable Boolean noPatches,
        @Nullable List<String> approvals,
        @Nullable Boolean lastGood,
        @Nullable String ifCurrent) {
    /** This request goes back to the previous release. */
    public static final UndoJson PREVIOUS = new UndoJson(null, null, null);

    /** Asks for a move whichever release the label names now. */
    public UndoJson(
            @Nullable Long toRevision,
            @Nullable String to,
            @Nullable Boolean allowMissing,
            @Nullable Boolean noPatches,
            @Nullable List<String> approvals,
            @Nullable Boolean lastGood) {
        this(toRevision, to, allowMissing, noPatches, approvals, lastGood, null);
    }

    /** Asks for the previous release, or for a target. */
    public UndoJson(
            @Nullable Long toRevision,
            @Nullable String to,
            @Nullable Boolean allowMissing,
            @Nullable Boolean noPatches,
            @Nullable List<String> approvals) {
        this(toRevision, to, allowMissing, noPatches, approvals, null);
    }

    /** Asks for a move with patches. */
    public UndoJson(@Nullable Long toRevision, @Nullable String to, @Nullable Boolean allowMissing) {
        this(toRevision, to, allowMissing, null);
    }

    /** Asks for a move without approvals. */
    public UndoJson(
            @Nullable Long toRevision,
            @Nullable String to,
            @Nullable Boolean allowMissing,
            @Nullable Boolean noPatches) {
        this(toRevision, to, allowMissing, noPatches, null);
    }
}
