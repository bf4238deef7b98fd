package org.nonos.mesh.admin.rollout;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks for a label to name an uploaded capsule.
 *
 * @param capsuleId comes from {@link RolloutApi#upload}, and is required
 * @param retain is how many releases the label keeps from now on; 0 keeps all, and null changes nothing
 * @param allowShrink accepts a release that has lost most of its files
 * @param allowOlder accepts a publish that began before the label's latest change
 * @param noPatches moves the label without making patches
 * @param approvals holds the text of each maintainer's approval
 * @param retry is the whole or short id of the label's release with the same bytes, if that one has failed or was undone
 */
public record NewReleaseJson(
        @Nullable String capsuleId,
        @Nullable Integer retain,
        @Nullable Boolean allowShrink,
        @Nullable Boolean allowOlder,
        @Nullable Boolean noPatches,
        @Nullable List<String> approvals,
        @Nullable String retry) {

    /** Asks for a move that is refused if the same bytes have failed before. */
    public NewReleaseJson(
            @Nullable String capsuleId,
            @Nullable Integer retain,
            @Nullable Boolean allowShrink,
            @Nullable Boolean allowOlder,
            @Nullable Boolean noPatches,
            @Nullable List<String> approvals) {
        this(capsuleId, retain, allowShrink, allowOlder, noPatches, approvals, null);
    }

    /** Asks for a move with patches. */
    public NewReleaseJson(
            @Nullable String capsuleId,
            @Nullable Integer retain,
            @Nullable Boolean allowShrink,
            @Nullable Boolean allowOlder) {
        this(capsuleId, retain, allowShrink, allowOlder, null);
    }

    /** Asks for a move without approvals. */
    public NewReleaseJson(
            @Nullable String capsuleId,
            @Nullable Integer retain,
            @Nullable Boolean allowShrink,
            @Nullable Boolean allowOlder,
            @Nullable Boolean noPatches) {
        this(capsuleId, retain, allowShrink, allowOlder, noPatches, null);
    }
}
