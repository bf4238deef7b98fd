package org.nonos.mesh.admin.rollout;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks for a label to name the capsule of another label.
 *
 * @param from is the other label as {@code LABEL.ZONE}, and is required
 * @param retain is how many releases the label keeps from now on; 0 keeps all, and null changes nothing
 * @param allowShrink accepts a release that has lost most of its files
 * @param allowMissing accepts a capsule that the node does not know, or that nobody offers any more
 * @param noPatches moves the label without making patches
 * @param approvals holds the text of each maintainer's approval
 * @param ifComplete refuses a release whose rollout under the other label has not completed; false does not wait for the servers that report there
 * @param capsuleId is the whole or short id of the release to promote; the node refuses if the other label names another one
 * @param retry is the whole or short id of a release that is to be promoted although it has failed or was undone
 * @param ifCurrent is the whole or short id of the release that the promotion is to replace, or is empty for a label without one
 */
public record PromotionJson(
        @Nullable String from,
        @Nullable Integer retain,
        @Nullable Boolean allowShrink,
        @Nullable Boolean allowMissing,
        @Nullable Boolean noPatches,
        @Nullable List<String> approvals,
        @Nullable Boolean ifComplete,
        @Nullable String capsuleId,
        @Nullable String retry,
        @Nullable String ifCurrent) {

    /** Asks for whichever release the other label names now, unless it has failed. */
    public PromotionJson(
            @Nullable String from,
            @Nullable Integer retain,
            @Nullable Boolean allowShrink,
            @Nullable Boolean allowMissing,
            @Nullable Boolean noPatches,
            @Nullable List<String> approvals,
            @Nullable Boolean ifComplete) {
        this(from, retain, allowShrink, allowMissing, noPatches, approvals, ifComplete, null, null, null);
    }

    /** Asks for a move unless servers still have to report on the other label. */
    public PromotionJson(
            @Nullable String from,
            @Nullable Integer retain,
            @Nullable Boolean allowShrink,
            @Nullable Boolean allowMissing,
            @Nullable Boolean noPatches,
            @Nullable List<String> approvals) {
        this(from, retain, allowShrink, allowMissing, noPatches, approvals, null);
    }

    /** Asks for a move with patches. */
    public PromotionJson(
            @Nullable String from,
            @Nullable Integer retain,
            @Nullable Boolean allowShrink,
            @Nullable Boolean allowMissing) {
        this(from, retain, allowShrink, allowMissing, null);
    }

    /** Asks for a move without approvals. */
    public PromotionJson(
            @Nullable String from,
            @Nullable Integer retain,
            @Nullable Boolean allowShrink,
            @Nullable Boolean allowMissing,
            @Nullable Boolean noPatches) {
        this(from, retain, allowShrink, allowMissing, noPatches, null);
    }
}
