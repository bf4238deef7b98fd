package org.nonos.mesh.ctl.command.share;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.client.RefusalCode;
import org.nonos.mesh.ctl.follow.FolderRollout;
import org.nonos.mesh.ctl.follow.HookFailure;
import org.nonos.mesh.ctl.get.ReadSession;
import org.nonos.mesh.ctl.job.JobReport;
import org.nonos.mesh.install.FollowedFolder;
import org.nonos.mesh.protocol.retry.Backoff;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.RolloutStatus;

/** Gives a {@link FolderRollout} its time, and decides which failures end the command. */
final class FollowRounds {
    /** While {@code --once} waits for a delay, it reads the label this often, in case the version is taken back. */
    private static final long WATCH_MILLIS = Duration.ofMinutes(10).toMillis();

    private static final long RECONNECT_MILLIS = 3_000;

    /** The command's own lookups are repeated after these pauses until a node has the follow. */
    private static final Backoff RETRIES =
            new Backoff(5_000, Duration.ofMinutes(20).toMillis());

    /** A waiting publisher asks for a fresh report just after a switch, and deleting an old release must not delay the answer. */
    private static final Duration TIDYING_PAUSE = Duration.ofSeconds(1);

    private final FollowedFolder folder;
    private final FolderRollout rollout;
    private final FollowOutput output;
    private Optional<RolloutFailure> handled = Optional.empty();
    private Optional<ReadJson> lastRead = Optional.empty();
    private Optional<Polling> untidySince = Optional.empty();
    private String handledLookups = "";
    private String lookupWarning = "";
    private String lossWarning = "";
    private String workWarning = "";
    private Optional<String> warned = Optional.empty();
    private Optional<CtlFailure> lookupFailure = Optional.empty();

    FollowRounds(FollowedFolder folder, FolderRollout rollout, FollowOutput output) {
        this.folder = folder;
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
        rollout.lookUp(false);
        boolean confirmed = rollout.newest().orElseThrow().confirmed();
        Polling sinceLookup = new Polling();
        boolean mayAttachAgain = !rollout.followsReleases();
        while (true) {
            output.noteWaiting(rollout.status());
            long idleMillis = rollout.work();
            rollout.tidy();
            RolloutStatus status = rollout.status();
            if (rollout.loss().isPresent() && mayAttachAgain && output.hasReported()) {
                // The download of a shared folder outlasts a restart of the node, and the hook has yet to run.
                mayAttachAgain = false;
                rollout.lookUp(false);
                continue;
            }
            if (rollout.loss().isPresent()) {
                throw rollout.loss().get();
            }
            if (status.lastFailure().isPresent()) {
                throw rollout.causeOf(status.lastFailure().get());
            }
            if (!waits && status.next().isPresent()) {
                output.note("the new release is ready, and the kept job switches to it when this server has the turn");
            }
            if (!waits || status.switches() > 0 || status.phase() != RolloutStatus.Phase.WAITING) {
                return confirmed;
            }
            Thread.sleep(Math.min(idleMillis, WATCH_MILLIS));
            // This notices a node that has been restarted meanwhile.
            rollout.awaitNode(0);
            if (sinceLookup.hasLasted(Duration.ofMillis(WATCH_MILLIS))
                    || rollout.loss().isPresent()) {
                sinceLookup = new Polling();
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
    void repeat(@Nullable Duration every, JobReport report) throws IOException, InterruptedException {
        RandomGenerator random = new SecureRandom();
        long retryMillis = 0;
        while (true) {
            lookUp(false);
            retryMillis = RETRIES.after(lookupFailure.isPresent() || rollout.mayNeedOtherNode() ? retryMillis : 0);
            long meanMillis = every != null ? every.toMillis() : retryMillis;
            // A fixed rhythm would let a directory recognise this reader.
            long pauseMillis = meanMillis / 2 + random.nextLong(meanMillis);
            // If only the node is missing, asking for it costs no other node anything.
            boolean onlyNode = rollout.isAttached()
                    || lookupFailure
                            .filter(it -> it.exitCode() == ExitCode.UNREACHABLE)
                            .isPresent();
            serveNode(report, pauseMillis);
            if (!rollout.isAttached()) {
                Thread.sleep(onlyNode ? RECONNECT_MILLIS : pauseMillis);
            }
        }
    }

    /** Does the work that is due, and goes on until the node no longer runs the follow, or until another one may after the pause. */
    private void serveNode(JobReport report, long pauseMillis) throws IOException, InterruptedException {
        Polling since = new Polling();
        long idleMillis = work(report, true);
        while (rollout.isAttached()) {
            long leftMillis = rollout.mayNeedOtherNode() ? pauseMillis - since.elapsedMillis() : Long.MAX_VALUE;
            if (leftMillis <= 0) {
                return;
            }
            rollout.awaitNode(Math.min(idleMillis, leftMillis));
            String latest = lookupsOf(rollout.status());
            boolean news = !latest.equals(handledLookups);
            if (news) {
                handledLookups = latest;
                lastRead = Optional.empty();
                lookupFailure = rollout.status().lookupProblem().map(rollout::causeOf);
                lookupWarning = lookupFailure
                        .map(it -> handle(it, Optional.empty(), lookupWarning))
                        .orElse("");
            }
            idleMillis = work(report, news);
        }
        if (lookupFailure.isEmpty()) {
            lossWarning = handle(rollout.loss().orElseThrow(), Optional.empty(), lossWarning);
            // The next lookup is likely to fail for the same cause.
            lookupWarning = lossWarning;
        }
    }

    private static String lookupsOf(RolloutStatus status) {
        return status.state().seen().confirmedAtMillis()
                + status.lookupProblem().map(RolloutFailure::sentence).orElse("");
    }

    private void lookUp(boolean expectsNoNews) throws IOException, InterruptedException {
        lastRead = Optional.empty();
        try {
            rollout.lookUp(expectsNoNews);
            lastRead = rollout.newest();
            lookupFailure = Optional.empty();
            lookupWarning = "";
        } catch (CtlFailure e) {
            lookupFailure = Optional.of(e);
            lookupWarning = handle(e, Optional.empty(), lookupWarning);
        }
    }

    /** Returns the milliseconds until more work is due. */
    private long work(JobReport report, boolean afterLookup) throws IOException, InterruptedException {
        long switches = rollout.status().switches();
        long idleMillis = rollout.work();
        RolloutStatus status = rollout.status();
        output.noteWaiting(status);
        boolean changed =
                !status.lastFailure().map(RolloutFailure::sentence).equals(handled.map(RolloutFailure::sentence))
                        || status.switches() != switches;
        handled = status.lastFailure();
        if (!folder.isAttached()) {
            throw new CtlFailure(ExitCode.TRY_LATER, "the folder's disk was removed or replaced");
        }
        if (changed || afterLookup || !rollout.warning().equals(warned)) {
            warned = rollout.warning();
            report(status, report);
        }
        if (handled.isEmpty()) {
            workWarning = "";
        } else if (changed) {
            Optional<Bytes32> capsule = status.next()
                    .or(status.state()::running)
                    .filter(_ -> rollout.followsReleases())
                    .map(Release::capsule);
            workWarning = handle(rollout.causeOf(handled.get()), capsule, workWarning);
        }
        if (changed) {
            untidySince = Optional.of(new Polling());
        }
        return Math.min(idleMillis, tidyIfDue());
    }

    /** Returns the milliseconds until it should be called again. */
    private long tidyIfDue() {
        if (untidySince.filter(it -> it.hasLasted(TIDYING_PAUSE)).isPresent()) {
            untidySince = Optional.empty();
            rollout.tidy();
        }
        return untidySince
                .map(it -> Math.max(1, TIDYING_PAUSE.toMillis() - it.elapsedMillis()))
                .orElse(Long.MAX_VALUE);
    }

    private void report(RolloutStatus status, JobReport report) {
        Optional<RolloutFailure> failure = status.lastFailure()
                .or(status::lookupProblem)
                .or(() -> lastRead.filter(it -> !it.confirmed()).map(_ -> RolloutFailure.unconfirmed()));
        if (rollout.loss().isPresent()) {
            report.failed(
                    String.valueOf(lookupFailure.or(rollout::loss).orElseThrow().getMessage()));
        } else if (failure.isPresent()) {
            report.failed(String.valueOf(rollout.causeOf(failure.get()).getMessage()));
        } else {
            report.succeeded(
                    status.state().running().map(it -> it.version().toString()).orElse(""), warned.orElse(""));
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
