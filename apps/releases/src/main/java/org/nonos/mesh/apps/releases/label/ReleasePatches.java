package org.nonos.mesh.apps.releases.label;

import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Has the patches of a move made. A failure of the capsule store becomes a sentence, because no release depends on its patches. */
public record ReleasePatches(PatchStore store) {
    public PatchStore.Progress advance(PatchName move, PatchStore.Need need) {
        try {
            return store.prepare(move, need);
        } catch (ZoneFailure e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            return PatchStore.Progress.ended(e.sentence());
        }
    }

    /**
     * Blocks until the work has ended, and returns why a patch is missing or else an empty text.
     *
     * @param check runs about once a second, and throws if the move is no longer wanted
     */
    public String make(LabelHistory history, Bytes32 capsule, Revision.Cause cause, Runnable check) {
        boolean urgent = cause == Revision.Cause.UNDO;
        if (urgent && !hadPatches(history, capsule)) {
            return "";
        }
        while (true) {
            PatchStore.Progress progress =
                    advance(history.patchTo(capsule), urgent ? PatchStore.Need.URGENT : PatchStore.Need.UPDATE);
            check.run();
            if (progress.finished()) {
                return progress.problem();
            }
        }
    }

    /** A publisher who has kept patches off must not reveal her label by forgetting the option in a hurry. */
    private static boolean hadPatches(LabelHistory history, Bytes32 capsule) {
        return Stream.concat(history.latest().stream(), history.revisionOf(capsule).stream())
                .anyMatch(it -> it.cost().isPatched());
    }

    public ReleaseCost cost(PatchName move) {
        try {
            return store.cost(move);
        } catch (ZoneFailure e) {
            return ReleaseCost.UNKNOWN;
        }
    }
}
