package org.nonos.mesh.ctl.follow;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.JsonEnums;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.follow.NewReportJson;
import org.nonos.mesh.admin.follow.ReportApi;
import org.nonos.mesh.admin.zone.JobApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.job.JobFolder;
import org.nonos.mesh.ctl.run.OwnNode;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.FollowerReport;
import org.nonos.mesh.zone.rollout.ReportComposer;
import org.nonos.mesh.zone.rollout.RolloutStatus;

/**
 * Hands a folder's reports for the publisher to its node. It watches the rollout from a thread of its own, so a slow network never holds
 * up an update, and a hanging hook does not stop the reports.
 */
public final class PublisherReports {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(3);

    /**
     * @param target the label as the user has typed it
     * @param silentAfter says how long after this run the folder counts as silent
     * @param mustArrive whether the run fails if its last report reaches nobody
     * @param supervised whether the node has started this process for a kept job
     */
    public record Settings(
            String jobId, String target, String name, Duration silentAfter, boolean mustArrive, boolean supervised) {
        @Override
        public String toString() {
            return "Settings[" + jobId + "]";
        }
    }

    /** Updates the folder, once or until a failure ends the command. */
    @FunctionalInterface
    public interface Rounds {
        void run() throws IOException, InterruptedException;
    }

    private final OwnNode node;
    private final Settings settings;
    private final FolderRollout rollout;
    private final ReportComposer composer = new ReportComposer();
    private final Thread watcher = Thread.ofVirtual().unstarted(this::watch);
    private final Thread hook = new Thread(this::endBriefly);
    private volatile boolean ended;

    /** An error of the disk ends the command without passing through the rollout's status. */
    private volatile Optional<String> diskFailure = Optional.empty();

    /** This future says whether the latest report has arrived. Other threads read it only after the watcher has ended. */
    private CompletableFuture<Boolean> sending = CompletableFuture.completedFuture(true);

    private boolean warned;

    public PublisherReports(OwnNode node, Settings settings, FolderRollout rollout) {
        this.node = node;
        this.settings = settings;
        this.rollout = rollout;
    }

    /** Reports while the rounds run, and once more when they have ended. */
    public void during(Rounds rounds) throws IOException, InterruptedException {
        watcher.start();
        Runtime.getRuntime().addShutdownHook(hook);
        boolean arrived;
        try {
            rounds.run();
        } catch (IOException e) {
            diskFailure = Optional.of(FileTrouble.sentence(e));
            throw e;
        } finally {
            // An interrupt stops a kept job, whose last report must still come after all earlier ones.
            boolean interrupted = Thread.interrupted();
            arrived = removeHook() && (interrupted ? endBriefly() : end());
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        if (!arrived && settings.mustArrive()) {
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    "the folder's update has ended, but its report has reached no other node; the same command tries again");
        }
    }

    private void watch() {
        Optional<FollowerReport> sent = Optional.empty();
        Polling sinceSent = new Polling();
        while (!ended) {
            FollowerReport report = compose();
            // A run that has yet to check its installed release has no news.
            boolean known = rollout.status().verdict() != RolloutStatus.Verdict.UNJUDGED
                    || !report.wanted().equals(report.running())
                    || !report.reason().isEmpty();
            if (known
                    && sending.isDone()
                    && (!sent.equals(Optional.of(report))
                            || sinceSent.hasLasted(sending.join() ? JobApi.REPORT_INTERVAL : RETRY))) {
                sent = Optional.of(report);
                sinceSent = new Polling();
                sending = CompletableFuture.supplyAsync(() -> sendOrWarn(report, null), Thread::startVirtualThread);
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private FollowerReport compose() {
        RolloutStatus status = rollout.status();
        FollowerReport report = composer.compose(settings.name(), FollowJson.FOLDER, status);
        return diskFailure
                .map(it -> report.failed(status.state().seen().version(), it))
                .orElse(report);
    }

    private boolean sendOrWarn(FollowerReport report, @Nullable Long silentAfterSeconds) {
        try {
            send(report, silentAfterSeconds);
            warned = false;
            return true;
        } catch (CtlFailure e) {
            if (!warned) {
                warned = true;
                System.err.println("warning: the publisher may not see this folder's state: " + e.getMessage());
            }
            return false;
        }
    }

    private void send(FollowerReport report, @Nullable Long silentAfterSeconds) {
        if (!rollout.followsReleases() && report.wanted().isPresent()) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "--report applies only to a label that names capsules; leave it out for a shared folder");
        }
        try (NodeClient client = node.connector().get()) {
            // This thread outlives its removed job by seconds, and another report would cancel the job's sign-off.
            if (settings.supervised() && new JobFolder(node.data()).isRemoved(settings.jobId())) {
                client.send(ReportApi.signOff(settings.jobId()));
                return;
            }
            client.send(ReportApi.send(
                    settings.jobId(),
                    new NewReportJson(
                            settings.target(),
                            report.name(),
                            JsonEnums.text(report.state()),
                            report.wanted().map(Bytes32::hex).orElse(null),
                            report.running().map(Bytes32::hex).orElse(null),
                            report.version(),
                            report.attempt().toString(),
                            report.reason(),
                            silentAfterSeconds)));
        }
    }

    /** Sends the run's last report after all earlier ones, and returns whether it has arrived. */
    private synchronized boolean end() {
        ended = true;
        LockSupport.unpark(watcher);
        try {
            watcher.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
        sending.join();
        return sendOrWarn(compose(), settings.silentAfter().toSeconds());
    }

    /** Returns whether the last report was dealt with in time. */
    private boolean endBriefly() {
        try {
            return Thread.startVirtualThread(this::end).join(EXIT_TIMEOUT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns false if the process is exiting, in which case the hook sends the last report. */
    private boolean removeHook() {
        try {
            return Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            return false;
        }
    }
}
