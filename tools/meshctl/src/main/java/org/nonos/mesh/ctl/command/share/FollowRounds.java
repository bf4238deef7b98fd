package org.nonos.mesh.ctl.command.share;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.zone.NewsJson;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.client.RefusalCode;
import org.nonos.mesh.ctl.follow.FolderRollout;
import org.nonos.mesh.ctl.follow.HookFailure;
import org.nonos.mesh.ctl.get.ReadSession;
import org.nonos.mesh.ctl.get.ReadTarget;
import org.nonos.mesh.ctl.get.SignalListener;
import org.nonos.mesh.ctl.job.JobReport;
import org.nonos.mesh.install.FollowedFolder;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.follow.FollowPause;
import org.nonos.mesh.zone.rollout.Release;
import org.nonos.mesh.zone.rollout.RolloutFailure;
import org.nonos.mesh.zone.rollout.RolloutStatus;

/** Gives a {@link FolderRollout} its lookups and its time, and decides which failures end the command. */
final class FollowRounds {
    /** While {@code --once} waits for a delay, it reads the label this often, in case the version is taken back. */
    private static final long WATCH_MILLIS = Duration.ofMinutes(10).toMillis();

    private final FollowedFolder folder;
    private final ReadSession session;
    private final FolderRollout rollout;
    private final FollowOutput output;
    private Optional<RolloutFailure> handled = Optional.empty();
    private Optional<ReadJson> lastRead = Optional.empty();
    private String lookupWarning = "";
    private String workWarning = "";
    private volatile boolean metered;
    /** This completes when the node hears that the label may have moved. Each lookup begins with a new one. */
    private volatile CompletableFuture<Boolean> signal = new CompletableFuture<>();

    FollowRounds(FollowedFolder folder, ReadSession session, FolderRollout rollout, FollowOutput output) {
        this.folder = folder;
        this.session = session;
        this.rollout = rollout;
        this.output = output;
    }

    FolderRollout rollout() {
        return rollout;
    }

    /**
     * Updates the folder once, and returns whether another node has confirmed the version.
     *
     * @param waits whether to wait for a version whose delay has not ended
     */
    boolean once(boolean waits) throws IOException, InterruptedException {
        boolean confirmed = rollout.lookUp(false).confirmed();
        while (true) {
            output.noteWaiting(rollout.status());
            long idleMillis = rollout.work();
            RolloutStatus status = rollout.status();
            if (status.lastFailure().isPresent()) {
                throw FolderRollout.causeOf(status.lastFailure().get());
            }
            if (!waits || status.switches() > 0 || status.phase() != RolloutStatus.Phase.WAITING) {
                return confirmed;
            }
            Thread.sleep(Math.min(idleMillis, WATCH_MILLIS));
            if (idleMillis > WATCH_MILLIS) {
                lookUp(true);
            }
        }
    }

    /** Returns whether time or another release can end the failure of a first round, and if so prepares the folder for a kept job. */
    boolean awaitsRepairOf(CtlFailure failure) throws IOException {
        boolean mendable = ReadSession.mayPass(failure)
                || failure.exitCode() == ExitCode.UNREACHABLE
                || NodeRefusal.hasCode(failure, RefusalCode.LINK_EXPIRED)
                || (rollout.followsReleases() && rollout.status().lastFailure().isPresent());
        if (mendable) {
            folder.expectVersion();
        }
        return mendable;
    }

    /** Keeps the folder up to date until a failure ends the command. */
    void repeat(ReadTarget target, @Nullable Duration every, boolean live, JobReport report)
            throws IOException, InterruptedException {
        FollowPause pause = new FollowPause(
                every,
                live,
                readId -> workDuring(
                        awaitNews(readId)
                                .applyToEither(
                                        signal.thenApply(_ -> new FollowPause.News(true, true, metered)), news -> news),
                        report),
                new Polling()::elapsedMillis,
                millis -> workDuring(signal.copy().completeOnTimeout(true, millis, TimeUnit.MILLISECONDS), report),
                new SecureRandom());
        Optional<SignalListener> listener = Optional.empty();
        try {
            while (true) {
                signal = new CompletableFuture<>();
                lookUp(pause.expectsNoNews());
                if (listener.isEmpty() && rollout.followsReleases()) {
                    listener = Optional.of(
                            SignalListener.start(session::newClient, target.text(), () -> wake(pause, every != null)));
                }
                work(report, true);
                pause.await(lastRead.map(
                        it -> new FollowPause.Round(it.readId(), String.valueOf(it.version()), it.confirmed())));
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            listener.ifPresent(SignalListener::close);
        }
    }

    /** A follow with a fixed interval keeps to it, unless it may be waiting for a repair. This runs on the listener's thread. */
    private void wake(FollowPause pause, boolean fixedInterval) {
        if (!fixedInterval || rollout.status().phase() != RolloutStatus.Phase.CURRENT) {
            pause.expectNews();
            signal.complete(true);
        }
    }

    private void lookUp(boolean expectsNoNews) throws IOException, InterruptedException {
        lastRead = Optional.empty();
        try {
            lastRead = Optional.of(rollout.lookUp(expectsNoNews));
            lookupWarning = "";
        } catch (CtlFailure e) {
            lookupWarning = handle(e, Optional.empty(), lookupWarning);
        }
    }

    /** Returns the milliseconds until more work is due. */
    private long work(JobReport report, boolean afterLookup) throws IOException, InterruptedException {
        long switches = rollout.status().switches();
        long idleMillis = rollout.work();
        RolloutStatus status = rollout.status();
        output.noteWaiting(status);
        boolean changed = !status.lastFailure().equals(handled) || status.switches() != switches;
        handled = status.lastFailure();
        if (changed || afterLookup) {
            report(status, report);
        }
        if (handled.isEmpty()) {
            workWarning = "";
        } else if (changed) {
            Optional<Bytes32> capsule = status.next()
                    .or(status.state()::running)
                    .filter(_ -> rollout.followsReleases())
                    .map(Release::capsule);
            workWarning = handle(FolderRollout.causeOf(handled.get()), capsule, workWarning);
        }
        return idleMillis;
    }

    private void report(RolloutStatus status, JobReport report) {
        Optional<RolloutFailure> failure = status.lastFailure()
                .or(status::lookupProblem)
                .or(() -> lastRead.filter(it -> !it.confirmed()).map(_ -> RolloutFailure.unconfirmed()));
        if (failure.isPresent()) {
            report.failed(String.valueOf(FolderRollout.causeOf(failure.get()).getMessage()));
        } else {
            report.succeeded(
                    status.state().running().map(it -> it.version().toString()).orElse(""));
        }
    }

    /** Does the rollout's work whenever some is due, until the result is there. A delay can therefore end during any pause. */
    private <T> T workDuring(CompletableFuture<T> result, JobReport report) {
        try {
            while (true) {
                try {
                    return result.get(work(report, false), TimeUnit.MILLISECONDS);
                } catch (TimeoutException _) {
                    // More work is due.
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CtlFailure(ExitCode.FAILED, "interrupted");
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    private CompletableFuture<FollowPause.News> awaitNews(String readId) {
        FollowPause.News none = new FollowPause.News(false, false, false);
        try {
            NodeClient client = session.newClient();
            return CompletableFuture.supplyAsync(
                    () -> {
                        try (client) {
                            NewsJson news = client.send(ReadApi.awaitNews(readId));
                            metered = news.metered();
                            return new FollowPause.News(news.newer(), news.waited(), news.metered());
                        } catch (CtlFailure _) {
                            return none;
                        }
                    },
                    Thread::startVirtualThread);
        } catch (CtlFailure _) {
            return CompletableFuture.completedFuture(none);
        }
    }

    /**
     * Throws the failure unless a later round may succeed, and otherwise warns of it once.
     *
     * @return the warning that is now on the screen
     */
    private String handle(CtlFailure failure, Optional<Bytes32> capsule, String shown) {
        // Once the follow has worked, the owner's next version may fix any fault.
        boolean settled =
                output.hasReported() || folder.expectsVersion() || (rollout.followsReleases() && folder.hasVersion());
        boolean temporary = ReadSession.mayPass(failure)
                || failure.exitCode() == ExitCode.UNREACHABLE
                || failure instanceof HookFailure
                || (failure.exitCode() == ExitCode.NOT_FOUND && capsule.isPresent())
                || (failure.exitCode() == ExitCode.UNPROVEN && folder.hasVersion())
                || NodeRefusal.hasCode(failure, RefusalCode.LINK_EXPIRED);
        boolean refused = failure.exitCode() == ExitCode.DENIED || NodeRefusal.hasCode(failure, RefusalCode.DENIED);
        if (NodeRefusal.hasCode(failure, RefusalCode.LINK_WITHDRAWN)
                || refused
                || Thread.currentThread().isInterrupted()
                || !folder.isAttached()
                || !(temporary || settled)) {
            throw failure;
        }
        // A node's refusal ends with the id of its trace, which differs each time.
        String cause =
                String.valueOf(failure.getMessage()).replaceAll("\\b[0-9a-f]{32}\\b", "") + capsule.map(Bytes32::hex);
        if (!cause.equals(shown)) {
            output.warn(failure, capsule);
        }
        return cause;
    }
}
