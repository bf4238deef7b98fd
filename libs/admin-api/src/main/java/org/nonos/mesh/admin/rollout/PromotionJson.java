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
 * @param ifComplete refuses a release whose rollout under the other label has not completed
 */
public record PromotionJson(
        @Nullable String from,
        @Nullable Integer retain,
        @Nullable Boolean allowShrink,
        @Nullable Boolean allowMissing,
        @Nullable Boolean noPatches,
        @Nullable List<String> approvals,
        @Nullable Boolean ifComplete) {

    /** Asks for a move whatever the other label's servers have reported. */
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
