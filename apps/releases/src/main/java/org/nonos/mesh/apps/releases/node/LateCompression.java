package org.nonos.mesh.apps.releases.node;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.apps.releases.label.HistoryTable;
import org.nonos.mesh.apps.releases.label.LabelHistory;
import org.nonos.mesh.apps.releases.label.PatchStore;
import org.nonos.mesh.apps.releases.label.ReleaseCost;
import org.nonos.mesh.apps.releases.label.ReleasePatches;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.follow.LabelName;

/** Has the compressed copy for first downloads made after a label has moved with a small update. The followers of the label never read that copy. */
final class LateCompression {

    private static final int MAX_LABELS = 8_192;

    private final ZoneContext context;
    private final HistoryTable table;
    private final OwnLabels labels;
    private final ReleasePatches patches;

    /** Each revision is tried once in a run of the node, because its capsule may not shrink, or the room may be short. */
    private final Map<LabelName, Long> tried = Collections.synchronizedMap(new BoundedMap<>(MAX_LABELS));

    LateCompression(ZoneContext context, HistoryTable table, OwnLabels labels, ReleasePatches patches) {
        this.context = context;
        this.table = table;
        this.labels = labels;
        this.patches = patches;
    }

    /** Begins the work in the background if the label's release needs it. */
    void beginIfDue(LabelName name) {
        table.of(name).current().filter(it -> it.cost().lacksCompressedCopy()).ifPresent(revision -> {
            if (!Long.valueOf(revision.number()).equals(tried.put(name, revision.number()))) {
                context.executor().execute(() -> compress(name, revision.capsule()));
            }
        });
    }

    private void compress(LabelName name, Bytes32 capsule) {
        PatchName firstDownload = new PatchName(Optional.empty(), capsule);
        try {
            boolean finished = false;
            while (!finished && table.of(name).names(capsule)) {
                finished = patches.advance(firstDownload, PatchStore.Need.BACKGROUND)
                        .finished();
            }
            labels.locked(name, label -> recordCost(label.history(), capsule));
        } catch (ZoneFailure _) {
            // The node is stopping or its disk is full, and its next start tries again.
        }
    }

    private LabelHistory recordCost(LabelHistory history, Bytes32 capsule) {
        ReleaseCost cost = patches.cost(history.patchTo(capsule));
        return history.names(capsule) && !cost.equals(ReleaseCost.UNKNOWN) ? table.put(history.costing(cost)) : history;
    }
}
