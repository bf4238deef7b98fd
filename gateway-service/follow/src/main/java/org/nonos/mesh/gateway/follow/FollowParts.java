package org.nonos.mesh.gateway.follow;

import java.util.List;
import org.nonos.mesh.approval.ApprovalLedger;
import org.nonos.mesh.gateway.signal.SignalInbox;
import org.nonos.mesh.gateway.zone.ZoneContext;
import org.nonos.mesh.gateway.zone.store.RowTable;

/** Holds the parts that all follows of a node share. */
record FollowParts(
        ZoneContext context,
        LabelSource labels,
        CapsuleHost host,
        RowTable<FollowRow> rows,
        RowTable<List<FollowCopies.Candidate>> candidates,
        RowTable<ApprovalLedger> ledgers,
        SignalInbox inbox,
        boolean metered) {
    FollowParts reading(LabelSource other) {
        return new FollowParts(context, other, host, rows, candidates, ledgers, inbox, metered);
    }
}
