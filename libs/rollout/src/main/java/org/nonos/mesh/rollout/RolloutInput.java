package org.nonos.mesh.rollout;

import java.util.Optional;

/** What a {@link RolloutCore} takes in. */
public sealed interface RolloutInput {
    /** The driver is ready for the next piece of work. Work that has had no result is given up. */
    record Tick() implements RolloutInput {}

    record Sighted(Sighting sighting) implements RolloutInput {}

    record LookupFailed(RolloutFailure failure) implements RolloutInput {}

    /** The running release is to be judged now, and whatever has failed gets one more attempt. Its later pauses do not get shorter. */
    record Recheck() implements RolloutInput {}

    /** The operator asks that whatever has failed be tried again now. */
    record Retry() implements RolloutInput {}

    /** An outage has ended, so the attempts that the network has failed no longer count. */
    record Repaired() implements RolloutInput {}

    /**
     * The running release could not be put to use, and the host has put its predecessor back. The failed release waits again, and the
     * host decides in {@link RolloutHost#prepare} whether it gets another attempt.
     *
     * @param restored is empty if the predecessor is no release, such as a folder that was installed by hand
     */
    record RolledBack(Release failed, Optional<Release> restored) implements RolloutInput {}

    /** The end of a piece of work. The core ignores the result of work that it has given up. */
    sealed interface Result extends RolloutInput {}

    /** The release meets the operator's terms. This answers {@code JUDGE} and {@code PREPARE}. */
    record Approved(Release.Details details) implements Result {}

    /** The running release is incomplete here, and must be installed again. This answers {@code JUDGE}. */
    record Lost() implements Result {}

    /** This answers {@code INSPECT}. */
    record Inspected(long publishedCycle) implements Result {}

    /** This answers the other steps. */
    record Done() implements Result {}

    record Failed(RolloutFailure failure) implements Result {}
}
