package org.nonos.mesh.apps.releases.follow;

import org.nonos.mesh.rollout.follow.LabelName;

/** Lets a test in another package take the steps that the threads of a {@link FollowTable} would take. */
public final class FollowTableAccess {
    private FollowTableAccess() {}

    public static void lookUp(FollowTable table, LabelName name, boolean recheck) {
        table.require(name).follow().watch(recheck);
    }

    public static long advance(FollowTable table, LabelName name) {
        return table.require(name).follow().driver().advance();
    }

    public static void carryApprovals(FollowTable table, LabelName name) {
        table.require(name).follow().judge().advance();
    }

    public static void hearSignals(FolderTable table) {
        table.loops().forEach(it -> it.signals().advance());
    }

    public static void sweep(FollowTable table) {
        table.sweep();
    }
}
