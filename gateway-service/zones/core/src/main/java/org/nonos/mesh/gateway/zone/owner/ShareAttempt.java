package org.nonos.mesh.gateway.zone.owner;

import java.util.Optional;
import java.util.function.Supplier;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.protocol.wire.Bytes32;

/** One run of {@link ZoneOwner#share}: what its sender says beside the files, and the handle by which it is cancelled. */
public final class ShareAttempt {
    /** What a cancellation has achieved. */
    public enum Outcome {
        /** No reader can have seen the files. */
        CANCELLED,
        /** The link has the earlier files again, but the new ones may have been readable for a moment. */
        REVERTED,
        /** The earlier files are gone, or a later change has followed. */
        TOO_LATE
    }

    private Optional<ZoneSource> source = Optional.empty();
    private boolean overwrite;
    private Optional<Bytes32> zone = Optional.empty();
    private Supplier<Outcome> undo = () -> Outcome.CANCELLED;
    private boolean cancelled;

    /** Replaces what the zone remembers. */
    public synchronized ShareAttempt from(ZoneSource other) {
        source = Optional.of(other);
        return this;
    }

    /** Whether to go on even if the newest version was written elsewhere. */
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

    /** Present once the version is stored. */
    public synchronized Optional<Bytes32> zone() {
        return zone;
    }

    /** Runs the step that stores the version and returns how to undo it, unless the upload is cancelled. */
    synchronized void commit(Bytes32 hash, Supplier<Supplier<Outcome>> step) {
        if (cancelled) {
            throw new ZoneFailure(ZoneFailure.Reason.CONFLICT, "The upload was cancelled, so nothing was shared.");
        }
        undo = step.get();
        zone = Optional.of(hash);
    }

    /** May be called at any time, and again. */
    public synchronized Outcome cancel() {
        cancelled = true;
        Outcome outcome = undo.get();
        undo = () -> outcome;
        return outcome;
    }
}
