package org.nonos.mesh.apps.releases.follow;

import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.nonos.mesh.approval.ApprovalLedger;
import org.nonos.mesh.apps.releases.signal.SignalInbox;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;

/**
 * Holds the parts that all follows of a node share.
 *
 * @param onSettled runs when a site or seed that reports has done all its work, and does not block
 */
record FollowParts(
        ZoneContext context,
        LabelSource labels,
        CapsuleHost host,
        RowTable<FollowRow> rows,
        RowTable<List<FollowCopies.Candidate>> candidates,
        RowTable<ApprovalLedger> ledgers,
        RowTable<Boolean> restored,
        SignalInbox inbox,
        AtomicReference<Runnable> onSettled,
        boolean metered,
        boolean closedMesh) {
    /** Returns whether a follow reads its label as soon as a signal comes. The members of a closed mesh know each other, so only a hidden site waits there. */
    boolean reactsAtOnce(LabelFollow follow) {
        return follow.spec().terms().listed() || (closedMesh && !follow.servesSite());
    }

    FollowParts reading(LabelSource other) {
        return new FollowParts(
                context, other, host, rows, candidates, ledgers, restored, inbox, onSettled, metered, closedMesh);
    }
}
