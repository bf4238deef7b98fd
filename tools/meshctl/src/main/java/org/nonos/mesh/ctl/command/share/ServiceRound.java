package org.nonos.mesh.ctl.command.share;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.nonos.mesh.admin.zone.JobApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.job.FirstRoundRequest;
import org.nonos.mesh.ctl.job.Job;
import org.nonos.mesh.ctl.job.JobFolder;
import org.nonos.mesh.ctl.job.JobReport;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.platform.login.SystemService;

/** Runs the first round of {@code mesh follow --keep} in the service, and explains how that differs from the user's shell. */
final class ServiceRound {
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(15);
    private static final long REPORT_POLL_MILLIS = 200;

    private ServiceRound() {}

    /** Has the process of the kept jobs run a command with {@code --keep}, and returns its exit status. */
    static int run(NodeOptions node, Job command) throws IOException, InterruptedException {
        if (node.hasSystemJobs()) {
            SystemService.enableJobs();
        }
        long sinceMillis = System.currentTimeMillis();
        Thread interrupted = new Thread(() -> System.err.println(
                "note: the first round was interrupted, so this job is not kept; give the command again"));
        Runtime.getRuntime().addShutdownHook(interrupted);
        int status;
        try {
            status = FirstRoundRequest.run(new JobFolder(node.data), command);
        } finally {
            Runtime.getRuntime().removeShutdownHook(interrupted);
        }
        if (status == ExitCode.OK && Files.notExists(Path.of(command.subject()))) {
            JobReport.forget(node.own(), command.id());
            throw new CtlFailure(
                    ExitCode.FAILED,
                    "the service sees another folder at " + command.subject()
                            + " than this shell does, as with systemd's PrivateTmp, so the job was removed again; choose another place with -o");
        }
        if (status == ExitCode.FAILED) {
            System.err.println(
                    "note: a kept job has the rights, the variables and the working folder of "
                            + (node.hasSystemJobs()
                                    ? "the unit " + SystemService.JOBS_UNIT + ", and not those of this shell"
                                    : "the node, and not those of this shell. With the package's system service, sudo mesh follow gives it those of root"));
        }
        if (new JobFolder(node.data).readActive(command.id()).isPresent()) {
            awaitReport(node, command.id(), sinceMillis, status != ExitCode.OK);
        }
        return status;
    }

    /** A script may run {@code mesh status --check} next, so the job gets a moment to start and to report how it stands. */
    private static void awaitReport(NodeOptions node, String id, long sinceMillis, boolean failed) {

        try (NodeClient client = node.connect()) {
            Polling polling = Polling.every(REPORT_POLL_MILLIS);
            boolean reported = false;
            while (!reported && polling.pauseWithin(REPORT_TIMEOUT)) {
                reported = client.list(JobApi.list())
                        .filter(it -> it.jobId().equals(id))
                        .anyMatch(it -> it.problem().isEmpty() ? it.succeededAtMillis() >= sinceMillis : failed);
            }
        } catch (CtlFailure _) {
            // The job is stored, and reports when the node is back.
        }
    }
}
