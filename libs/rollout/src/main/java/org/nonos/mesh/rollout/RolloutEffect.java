package org.nonos.mesh.rollout;

import java.util.Optional;
import org.nonos.mesh.protocol.wire.Bytes32;

/** What a {@link RolloutCore} wants done. */
public sealed interface RolloutEffect
        permits Work, RolloutEffect.Store, RolloutEffect.Keep, RolloutEffect.Withdraw, RolloutEffect.Event {
    /** This state must be on the disk before a switch that follows it. */
    record Store(RolloutState state) implements RolloutEffect {}

    /**
     * The node is to keep exactly these capsules for the follow. It must know that before a capsule is fetched.
     *
     * @param next the release that the follower is about to take
     * @param previous may be deleted if its room is needed
     */
    record Keep(Optional<Bytes32> next, Optional<Bytes32> running, Optional<Bytes32> previous)
            implements RolloutEffect {}

    /** The running release no longer meets the operator's terms, and must not be served. */
    record Withdraw() implements RolloutEffect {}

    /** Something has happened that deserves one line in the log. */
    sealed interface Event extends RolloutEffect {}

    /** The follower has taken another release. */
    record Switched(Optional<Release> from, Release to) implements Event {}

    /** A release does not run. Further attempts that fail for the same cause are not reported again. */
    record Refused(Release release, RolloutFailure failure) implements Event {}
}
