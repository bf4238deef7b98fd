package org.nonos.mesh.ctl.follow;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.get.ReadSession;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.install.FollowedFolder;
import org.nonos.mesh.install.InstallFailure;
import org.nonos.mesh.install.ReleaseFiles;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.RolloutInput;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.rollout.RolloutStatus;
import org.nonos.mesh.rollout.writer.WriterRequest;

/** Takes the steps of a {@link NodeDriver} with an {@link Installer} and the user's hooks, and translates the failures. */
final class FolderHost {

    /** Carries a checked exception through the driver. */
    private static final class Aborted extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Aborted(Exception cause) {
            super(cause);
        }
    }

    @FunctionalInterface
    private interface Task<T> {
        T run() throws IOException, InterruptedException;
    }

    @FunctionalInterface
    private interface Action {
        void run() throws IOException, InterruptedException;
    }

    final boolean release;
    final NodeDriver node;

    private final FolderRollout rollout;
    private final FolderRollout.Parts parts;
    private final FollowedFolder folder;
    private final Installer installer;

    private final HookRunner hooks;
    private final RolledBack rolledBack;
    private final InterruptedStarts starts;
    private final SuccessorTrial trial;
    private final ServiceWatch watch;
    private RolloutState latest;
    private boolean switched;
    private Optional<ReleaseFiles.Warning> told = Optional.empty();

    /** @param release whether the folder follows capsules, and not a shared folder */
    FolderHost(FolderRollout rollout, FolderRollout.Parts parts, boolean release, RolloutState state)
            throws IOException {
        this.rollout = rollout;
        this.parts = parts;
        this.folder = parts.folder();
        this.release = release;
        this.latest = state;
        this.hooks = new HookRunner(parts, release, this::watchLabel, "hook-process");
        this.starts = new InterruptedStarts(folder, parts.terms().hooks());
        this.rolledBack = new RolledBack(folder, parts.terms().hooks());
        this.node = new NodeDriver(
                parts, this, RolloutStatus.stored(state, parts.clocks().get()));
        this.installer = release
                ? new ReleaseInstaller(
                        parts,
                        node,
                        !rollout.required().isEmpty(),
                        new HookRunner(parts, true, this::watchLabel, "check-process"),
                        it -> LabelReads.readOf(
                                it, rollout.newest(), latest.seen().expiresAtMillis()))
                : new SharedInstaller(folder, parts.source(), rollout::newestOfNode, parts.listener());
        this.trial = new SuccessorTrial(installer, parts.listener());
        this.watch = new ServiceWatch(parts, node, hooks);
    }

    /** Does all the work that is due, and returns the milliseconds until more will be. */
    long work() throws IOException, InterruptedException {
        return watch.after(this::takeSteps);
    }

    void tidy() {
        try {
            installer.tidy();
            tellWarning();
        } catch (IOException | InstallFailure e) {
            parts.listener()
                    .note("the old releases beside " + folder.root() + " stay until the next update: "
                            + PeerText.plain(String.valueOf(e.getMessage())));
        }
    }

    Optional<String> warning() {
        return installer.warning().map(ReleaseFiles.Warning::sentence);
    }

    private void tellWarning() {
        if (!installer.warning().equals(told)) {
            told = installer.warning();
            node.tell(new WriterRequest.Warn(
                    warning(), told.filter(ReleaseFiles.Warning::dataLeft).isPresent()));
        }
    }

    /** The hook has usually ended the program that ran in the replaced release. */
    private void collect() {
        try {
            installer.collect();
        } catch (IOException | InstallFailure _) {
            // This failure is not the release's fault, and the next check of the folder reports it.
        }
        tellWarning();
    }

    private long takeSteps() throws IOException, InterruptedException {
        try {
            long idleMillis = 0;
            while (idleMillis == 0) {
                idleMillis = node.advance();
            }
            tellWarning();
            return idleMillis;
        } catch (Aborted e) {
            if (e.getCause() instanceof InterruptedException interrupted) {
                throw interrupted;
            }
            throw (IOException) Objects.requireNonNull(e.getCause());
        }
    }

    private void watchLabel() {
        node.tell(new WriterRequest.LookUp(false));
    }

    void store(RolloutState state) {
        latest = state;
        rollout.store(release, state);
    }

    void discardUnless(Optional<Bytes32> next) {
        run(() -> {
            installer.discardUnless(next);
            rolledBack.forgetUnlessAmong(latest.releases());
        });
    }

    Optional<Release.Details> judge(Release running) {
        return call(() -> {
            folder.recover();
            return installer.judge(running);
        });
    }

    Release.Details prepare(Release next, BooleanSupplier wanted) {
        return call(() -> {
            Optional<String> cause = rolledBack.causeOf(next);
            if (cause.isPresent()) {
                throw new HookFailure(
                        described(cause.get()) + ", so the previous release was put back"
                                + (folder.isAcknowledged()
                                        ? " and started again"
                                        : ", but the command has failed for that release too")
                                + "; publish a repair; to try this release again, repeat its publish with --retry ID, or give the same mesh follow command with --retry");
            }
            return installer.prepare(next, wanted);
        });
    }

    void switchTo(Release next) {
        run(() -> installer.switchTo(next));
        tellWarning();
        switched = true;
        store(latest);
    }

    /**
     * A version that is about to be replaced is not worth a run of the hook, unless it is the one to go back to. A shared folder may
     * change during every download, so its hook follows each switch.
     */
    void activate(Release running) {
        RolloutStatus status = node.status();
        boolean maySkip = release || !switched;
        switched = false;
        if (maySkip
                && hasSuccessor(Optional.of(running))
                && status.lastFailure().isEmpty()
                && (!folder.isAtomic() || hooks.wasSuperseded() || call(() -> starts.hasFailed(running)))) {
            return;
        }
        if (status.state().backlog().waiting().isEmpty()) {
            installer.confirm(running);
        }
        if (parts.terms().hooks().startFingerprint().isPresent()
                && !folder.isAcknowledged()
                && call(() -> installer.admitsHook(running))) {

            run(() -> start(running));
        }
    }

    private void start(Release running) throws IOException, InterruptedException {
        boolean givenUp = release && starts.areUsedUp(running);
        trial.forget();
        try {
            if (givenUp) {
                throw new HookFailure("was interrupted twice, by a crash, a reboot or a restart of its service");
            }
            exec(Optional.of(running), false);
        } catch (HookFailure e) {
            if (!installer.restorePrevious()) {
                if (folder.isAtomic() && !givenUp) {
                    starts.fail(running);
                }
                throw new HookFailure("the folder has the new version, but " + described(e.getMessage())
                        + (givenUp
                                ? "; publish a repair, or give the same mesh follow command with --retry"
                                : "; the next round runs it again"));
            }
            if (!hooks.wasSuperseded()) {
                rolledBack.remember(running, String.valueOf(e.getMessage()));
            }
            parts.listener()
                    .note(described(e.getMessage()) + "; " + folder.root()
                            + " is back at the previous release, which is now started again");
            restart(running);
        }
    }

    /** A failure of the health check names its command already. */
    private static String described(@Nullable String cause) {
        return String.valueOf(cause).startsWith(HealthCheck.SUBJECT)
                ? String.valueOf(cause)
                : "the command of --exec " + cause;
    }

    /** Starts the release that has been put back. If that fails too, the core has the hook tried again, as after any failure. */
    private void restart(Release failed) throws IOException, InterruptedException {
        Optional<Release> restored = LabelReads.installed(folder, latest);
        node.report(new RolloutInput.RolledBack(failed, restored));

        try {
            exec(restored, true);
        } catch (HookFailure e) {
            parts.listener().note("for the previous release, " + described(e.getMessage()));
        }
    }

    private void exec(Optional<Release> present, boolean rollback) throws IOException, InterruptedException {
        if (release && present.isPresent()) {
            starts.begin(present.get());
        }
        try {
            hooks.exec(present, rollback, () -> hasCheckedSuccessor(present), this::collect);
        } catch (HookFailure | InterruptedException e) {
            // An interrupt means that the operator replaces or ends the job, which says nothing against the release.
            starts.clear();
            throw e;
        }
        starts.clear();
    }

    private boolean hasCheckedSuccessor(Optional<Release> present) {
        if (!hasSuccessor(present)) {
            return false;
        }
        Release next = node.status().next().orElseThrow();
        return call(() -> trial.passes(
                next, () -> node.status().next().filter(next::isSame).isPresent()));
    }

    /** Returns whether another release is due that has a chance to run. */
    private boolean hasSuccessor(Optional<Release> present) {
        RolloutStatus status = node.status();
        return status.next()
                        .filter(it -> present.filter(it::isSame).isEmpty()
                                && rolledBack.causeOf(it).isEmpty())
                        .isPresent()
                && status.lastFailure()
                        .filter(it -> it.kind() != RolloutFailure.Kind.TRANSIENT)
                        .isEmpty();
    }

    private void run(Action action) {
        call(() -> {
            action.run();
            return true;
        });
    }

    private <T> T call(Task<T> task) {
        try {
            return task.run();
        } catch (CtlFailure | InstallFailure e) {
            throw failureOf(CtlFailure.of(e), true);
        } catch (IOException e) {
            throw diskFailure(e);
        } catch (UncheckedIOException e) {
            throw diskFailure(Objects.requireNonNull(e.getCause()));
        } catch (InterruptedException e) {
            throw new Aborted(e);
        }
    }

    /** An atomic folder is never half changed, so its follow can report a full disk and go on. */
    private RuntimeException diskFailure(IOException cause) {
        return folder.isAtomic() && !Thread.currentThread().isInterrupted()
                ? failureOf(
                        new CtlFailure(
                                ExitCode.FAILED,
                                folder.root() + " could not be updated: "
                                        + PeerText.plain(FileTrouble.sentence(cause))),
                        false)
                : new Aborted(cause);
    }

    /** @param missingMayPass whether something that was not found is expected to arrive, as the records of a new capsule are */
    static RolloutFailure failureOf(CtlFailure failure, boolean missingMayPass) {
        String sentence = String.valueOf(failure.getMessage());
        if (failure.exitCode() == ExitCode.UNPROVEN) {
            return new RolloutFailure(RolloutFailure.Kind.REFUSED, ErrorCodes.PROOF_REQUIRED, sentence, failure);
        }
        boolean mayPass = ReadSession.mayPass(failure)
                || failure.exitCode() == ExitCode.UNREACHABLE
                || (missingMayPass && failure.exitCode() == ExitCode.NOT_FOUND);
        return mayPass
                ? new RolloutFailure(RolloutFailure.Kind.TRANSIENT, ErrorCodes.LINK_UNREACHABLE, sentence, failure)
                : new RolloutFailure(RolloutFailure.Kind.BLOCKED, ErrorCodes.FOLLOW_BLOCKED, sentence, failure);
    }
}
