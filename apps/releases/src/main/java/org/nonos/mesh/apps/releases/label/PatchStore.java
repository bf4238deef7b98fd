package org.nonos.mesh.apps.releases.label;

import java.util.List;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Makes and lists this node's own patches. Calls block, and throw a {@code ZoneFailure} if the capsule store fails. */
public interface PatchStore {
    /** @param problem says why a patch is missing, and is empty if nothing went wrong */
    record Progress(boolean finished, boolean queued, long doneBytes, long totalBytes, String problem) {
        public static Progress ended(String problem) {
            return new Progress(true, false, 0, 0, problem);
        }
    }

    record Patch(Bytes32 id, PatchName name, long bytes) {}

    /** Says which patches a caller needs, and how soon. */
    enum Need {
        ALL,
        /** A small update is enough, because the compressed target can follow the move. */
        UPDATE,
        /** This is like {@link #UPDATE}, but gives up instead of queueing, or of encoding for more than a few seconds. */
        URGENT,
        /** Nobody waits, so the work yields to any other. */
        BACKGROUND
    }

    /** Works for about a second on this patch and on the one without a base. The work ends unless the call is repeated. */
    Progress prepare(PatchName move, Need need);

    /** Returns the progress of the running work, whoever has asked for it. */
    Progress current();

    ReleaseCost cost(PatchName move);

    List<Patch> patches();
}
