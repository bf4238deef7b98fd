package org.nonos.mesh.gateway.zone.owner;

import java.util.Optional;
import java.util.function.Supplier;
import org.nonos.mesh.gateway.zone.ZoneFailure;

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

    private final Optional<ZoneSource> source;
    private final boolean overwrite;
    private Supplier<Outcome> undo = () -> Outcome.CANCELLED;
    private boolean cancelled;

    /**
     * @param source replaces what the zone remembers
     * @param overwrite even if the newest version was written elsewhere
     */
    public ShareAttempt(Optional<ZoneSource> source, boolean overwrite) {
        this.source = source;
        this.overwrite = overwrite;
    }

    public static ShareAttempt plain() {
        return new ShareAttempt(Optional.empty(), false);
    }

    Optional<ZoneSource> source() {
        return source;
    }

    boolean overwrites() {
        return overwrite;
    }

    /** Runs the step that stores the version and returns how to undo it, unless the upload is cancelled. */
    synchronized void commit(Supplier<Supplier<Outcome>> step) {
        if (cancelled) {
            throw new ZoneFailure(ZoneFailure.Reason.CONFLICT, "The upload was cancelled, so nothing was shared.");
        }
        undo = step.get();
    }

    /** May be called at any time, and again. */
    public synchronized Outcome cancel() {
        cancelled = true;
        Outcome outcome = undo.get();
        undo = () -> outcome;
        return outcome;
    }
}
