package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.protocol.wire.Bytes32;

/** One run of {@link ZoneOwner#share}: what its sender says beside the files, and the handle by which it is cancelled. */
public final class ShareAttempt {
    /** What a cancellation has achieved. */
    public enum Outcome {
        /** Nothing has changed, and no mirror can show the files. */
        CANCELLED,
        /** The share has passed its commit point, and stays. */
        TOO_LATE
    }

    private Optional<ZoneSource> source = Optional.empty();
    private boolean overwrite;
    private Optional<Bytes32> zone = Optional.empty();
    private BooleanSupplier discard = () -> true;
    private Optional<Outcome> outcome = Optional.empty();

    /** Replaces what the zone remembers of its source. */
    public synchronized ShareAttempt from(ZoneSource other) {
        source = Optional.of(other);
        return this;
    }

    /** Sets whether to go on even if the newest version was written elsewhere. */
    public synchronized ShareAttempt overwriting(boolean chosen) {
        overwrite = chosen;
        return this;
    }

    synchronized Optional<ZoneSource> source() {
        return source;
    }

    synchronized boolean overwrites() {
        return overwrite;
    }

    /** Returns the zone once the share is staged. */
    public synchronized Optional<Bytes32> zone() {
        return zone;
    }

    /** Runs the step that stages the share, unless the share is cancelled. The step returns the action that discards it. */
    synchronized void stage(Bytes32 hash, Supplier<BooleanSupplier> step) {
        requireNotCancelled();
        discard = step.get();
        zone = Optional.of(hash);
    }

    /** @throws ZoneFailure if the share has been cancelled */
    public synchronized void requireNotCancelled() {
        if (outcome.equals(Optional.of(Outcome.CANCELLED))) {
            throw ZoneFailure.conflict(ErrorCodes.CANCELLED, "The upload was cancelled, so nothing was shared.");
        }
    }

    /** This may be called at any time, and again. */
    public synchronized Outcome cancel() {
        if (outcome.isEmpty()) {
            outcome = Optional.of(discard.getAsBoolean() ? Outcome.CANCELLED : Outcome.TOO_LATE);
        }
        return outcome.get();
    }
}
