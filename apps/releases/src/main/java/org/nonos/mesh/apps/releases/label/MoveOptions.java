package org.nonos.mesh.apps.releases.label;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;

/**
 * Holds what a publisher has chosen for one move of a label. Each flag overrides one of the {@link ReleaseGuards}.
 *
 * @param retain is empty if the label keeps its setting
 * @param patches is false if the move makes no patches
 * @param cancelled says whether the caller has gone, in which case a label that waits for its patches does not move
 * @param approvals holds the text of each maintainer's approval
 * @param token is the id of the caller's publish token, and is empty for the operator
 * @param retry is the whole or short id of a release that the caller wants although it has failed or was undone
 * @param expected is the whole or short id of the release that an undo is to replace, or that a promotion is to take
 */
public record MoveOptions(
        Optional<Integer> retain,
        boolean allowShrink,
        boolean allowOlder,
        boolean allowMissing,
        boolean patches,
        BooleanSupplier cancelled,
        List<String> approvals,
        Optional<String> token,
        Optional<String> retry,
        Optional<String> expected) {

    public static final MoveOptions DEFAULT = new MoveOptions(Optional.empty(), false, false, false);

    public MoveOptions {
        if (retain.filter(it -> it < 0 || it > LabelHistory.MAX_REVISIONS).isPresent()) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BAD_INPUT,
                    "retain must be 1 to " + LabelHistory.MAX_REVISIONS + ", or 0 to keep every release.");
        }
    }

    public MoveOptions(Optional<Integer> retain, boolean allowShrink, boolean allowOlder, boolean allowMissing) {
        this(
                retain,
                allowShrink,
                allowOlder,
                allowMissing,
                true,
                () -> false,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    public MoveOptions withPatches(boolean wanted, BooleanSupplier callerHasGone) {
        return new MoveOptions(
                retain,
                allowShrink,
                allowOlder,
                allowMissing,
                wanted,
                callerHasGone,
                approvals,
                token,
                retry,
                expected);
    }

    public MoveOptions withApprovals(List<String> texts) {
        return new MoveOptions(
                retain, allowShrink, allowOlder, allowMissing, patches, cancelled, texts, token, retry, expected);
    }

    public MoveOptions by(Optional<String> tokenId) {
        return new MoveOptions(
                retain, allowShrink, allowOlder, allowMissing, patches, cancelled, approvals, tokenId, retry, expected);
    }

    public MoveOptions retrying(@Nullable String id) {
        return new MoveOptions(
                retain,
                allowShrink,
                allowOlder,
                allowMissing,
                patches,
                cancelled,
                approvals,
                token,
                Optional.ofNullable(id),
                expected);
    }

    public MoveOptions expecting(@Nullable String id) {
        return new MoveOptions(
                retain,
                allowShrink,
                allowOlder,
                allowMissing,
                patches,
                cancelled,
                approvals,
                token,
                retry,
                Optional.ofNullable(id));
    }
}
