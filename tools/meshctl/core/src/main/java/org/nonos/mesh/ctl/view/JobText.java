package org.nonos.mesh.ctl.view;

import java.io.PrintStream;
import java.util.List;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.zone.JobJson;

/** Watches and follows as a table. */
public final class JobText {
    private JobText() {}

    /** @param follows the node's follows, of which those that a job writes have its requirement */
    public static void print(List<JobJson> jobs, List<FollowJson> follows, PrintStream out) {
        Table table = new Table("JOB", "KIND", "OF", "LAST SUCCESS", "PROBLEM");
        jobs.forEach(it -> table.row(
                it.jobId(),
                it.kind() + (it.kept() ? ", kept" : ""),
                PeerText.plain(it.subject()),
                it.succeededAtMillis() == 0 ? "-" : it.version() + " at " + ZoneText.time(it.succeededAtMillis()),
                it.problem().isEmpty() ? "-" : PeerText.plain(it.problem())));
        if (!table.isEmpty()) {
            table.print(out, "");
        }
        follows.stream()
                .filter(it -> it.jobId() != null && !it.require().isEmpty())
                .forEach(it -> out.println("job " + it.jobId() + " requires a proof for "
                        + PeerText.plain(String.join(" or ", it.require()))));
    }
}
