package org.nonos.mesh.gateway.follow;

import org.nonos.mesh.gateway.zone.ZoneContext;
import org.nonos.mesh.gateway.zone.store.RowTable;

/** What all follows of a node share. */
record FollowParts(
        ZoneContext context,
        LabelSource labels,
        CapsuleHost host,
        RowTable<FollowState> rows,
        FollowPins pins,
        boolean metered) {}
