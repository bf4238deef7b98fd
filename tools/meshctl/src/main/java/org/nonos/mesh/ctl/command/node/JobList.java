package org.nonos.mesh.ctl.command.node;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.zone.JobApi;
import org.nonos.mesh.admin.zone.JobJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.command.capsule.FollowOptions;
import org.nonos.mesh.ctl.job.Job;
import org.nonos.mesh.ctl.job.JobFolder;
import org.nonos.mesh.ctl.job.JobReport;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.platform.login.SystemService;

/** Joins the stored jobs with those that have reported to the node. */
final class JobList {
    private JobList() {}

    static List<JobJson> all(NodeOptions node, List<JobJson> reports) throws IOException {
        JobFolder folder = new JobFolder(node.data);
        Map<String, JobJson> all = new TreeMap<>();
        for (String id : folder.ids()) {
            all.put(
                    id,
                    folder.read(id)
                            .map(it -> folder.status(it, notRunning(node)))
                            .orElse(new JobJson(
                                    id,
                                    "-",
                                    "-",
                                    true,
                                    "",
                                    0,
                                    "Its file is damaged; run the original command with --keep again.")));
        }
        for (JobJson reported : reports) {
            // The node may still have the last report of a kept job that has ended since.
            if (!reported.kept()
                    || folder.read(reported.jobId()).filter(Job::hasEnded).isEmpty()) {
                all.put(reported.jobId(), reported);
            }
        }
        return List.copyOf(all.values());
    }

    private static String notRunning(NodeOptions node) {
        return "It does not run; "
                + (node.hasSystemJobs()
                        ? "sudo systemctl enable --now " + SystemService.JOBS_UNIT
                        : "mesh service install")
                + " starts it.";
    }

    /** The list is empty for the read-only token or a stopped node. */
    static List<JobJson> reported(NodeOptions node) {
        try (NodeClient client = node.connect()) {
            return client.list(JobApi.list()).toList();
        } catch (CtlFailure e) {
            return List.of();
        }
    }

    /** Returns the kept jobs that cannot work, including follows that have ended. One failed lookup does not count, and neither does a file that a watch leaves out. */
    static List<JobJson> failing(NodeOptions node, List<JobJson> reports) throws IOException {
        List<String> stored = node.isElsewhere() ? List.of() : new JobFolder(node.data).ids();
        List<JobJson> troubled = (node.isElsewhere() ? reports : all(node, reports))
                .stream()
                        .filter(it -> (it.kept() || (it.kind().equals("follow") && stored.contains(it.jobId())))
                                && !it.problem().isEmpty())
                        .filter(it -> !it.kind().equals("watch") || it.problem().equals(notRunning(node)))
                        .toList();
        List<FollowJson> follows = troubled.isEmpty() ? List.of() : FollowOptions.listIfRunning(node);
        return troubled.stream()
                .filter(job -> job.problem().startsWith(JobReport.WAITING_FOR_DISK)
                        || follows.stream().noneMatch(it -> job.jobId().equals(it.jobId()) && isOnlyUnconfirmed(it)))
                .toList();
    }

    private static boolean isOnlyUnconfirmed(FollowJson follow) {
        return follow.lookupProblem() != null
                && follow.problem() == null
                && follow.confirmedAtMillis() > 0
                && !follow.stale();
    }
}
