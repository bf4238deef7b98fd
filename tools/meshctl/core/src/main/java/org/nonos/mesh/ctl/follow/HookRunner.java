package org.nonos.mesh.ctl.follow;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.install.FollowedFolder;
import org.nonos.mesh.platform.process.UserShell;
import org.nonos.mesh.rollout.Release;

/**
 * Runs a folder's hooks. During {@code --check} and {@code --health} it keeps reading the label, so that they cannot keep a newer version
 * out. No newer version stops {@code --exec}, because that command may be migrating the application's data.
 */
final class HookRunner {
    /** A check gets this long, so that releases in quick succession do not cut an ordinary one short. */
    private static final long GRACE_MILLIS = Duration.ofSeconds(30).toMillis();

    private static final long LOOKUP_MILLIS = Duration.ofSeconds(15).toMillis();

    private final FolderRollout.Parts parts;
    private final FollowedFolder folder;
    private final boolean capsules;
    private final Runnable lookUp;
    private final Path processFile;
    private long lookupAtMillis;
    private boolean superseded;
    private boolean announcedWait;

    /**
     * @param capsules whether the folder follows capsules, and not a shared folder
     * @param lookUp reads the label, and gives the result to the rollout's core
     * @param processName names the state file that records the hook's process; a check may run while another release settles
     */
    HookRunner(FolderRollout.Parts parts, boolean capsules, Runnable lookUp, String processName) throws IOException {
        this.parts = parts;
        this.folder = parts.folder();
        this.capsules = capsules;
        this.lookUp = lookUp;
        this.processFile = folder.stateFile(processName);
        ShellHook.stopLeftover(processFile);
    }

    /** Runs {@code --check} in the folder of a staged release. */
    void check(Release release, Path candidate, BooleanSupplier hasSuccessor) throws IOException, InterruptedException {
        run(
                parts.terms().hooks().check().orElseThrow(),
                variables(Optional.of(release), candidate, false),
                Optional.of(candidate),
                hasSuccessor);
    }

    /**
     * Runs {@code --exec} for whatever the output path holds, lets it settle under {@code --health}, and records the success.
     *
     * @param release is empty for a folder that was installed by hand
     * @param rollback whether the folder has just been put back
     * @param afterCommand runs between {@code --exec} and {@code --health}
     */
    void exec(Optional<Release> release, boolean rollback, BooleanSupplier hasSuccessor, Runnable afterCommand)
            throws IOException, InterruptedException {
        run(
                it -> start(it, rollback, afterCommand),
                variables(release, folder.root().toRealPath(), rollback),
                Optional.empty(),
                hasSuccessor);
        folder.acknowledge();
    }

    private void start(UpdateHook.Run run, boolean rollback, Runnable afterCommand)
            throws IOException, InterruptedException {
        FolderTerms.Hooks hooks = parts.terms().hooks();
        if (hooks.exec().isPresent()) {
            announcedWait = false;
            hooks.exec()
                    .get()
                    .run(new UpdateHook.Run(run.variables(), run.folder(), this::announceWait, processFile, true));
            afterCommand.run();
        }
        if (hooks.health().isPresent()) {
            hooks.health().get().awaitSettled(run, rollback, this::nowMillis);
        }
    }

    /** Says once that a slow {@code --exec} holds up newer releases, and always returns false, so that the command goes on. */
    private boolean announceWait() {
        if (capsules && !announcedWait && nowMillis() >= lookupAtMillis) {
            announcedWait = true;
            parts.listener()
                    .note("the command of --exec is still running, and newer releases wait until it ends;"
                            + " --hook-timeout can limit its time");
        }
        return false;
    }

    /** Runs {@code --health} once if it was given, and returns why it has failed. */
    Optional<String> healthProblem(Release running) throws IOException, InterruptedException {
        Optional<HealthCheck> health = parts.terms().hooks().health();
        return health.isEmpty()
                ? Optional.empty()
                : health.get()
                        .problem(new UpdateHook.Run(
                                variables(Optional.of(running), folder.root().toRealPath(), false),
                                Optional.empty(),
                                () -> false,
                                processFile));
    }

    /** Returns whether the last hook was stopped for a newer version, which says nothing against its release. */
    boolean wasSuperseded() {
        return superseded;
    }

    private void run(
            UpdateHook hook, Map<String, String> variables, Optional<Path> workingFolder, BooleanSupplier hasSuccessor)
            throws IOException, InterruptedException {
        // After a hook that has used its time up, the newer version has less than a minute left.
        lookupAtMillis = nowMillis() + (superseded && hasSuccessor.getAsBoolean() ? LOOKUP_MILLIS : GRACE_MILLIS);
        superseded = false;
        hook.run(new UpdateHook.Run(variables, workingFolder, () -> isSuperseded(hasSuccessor), processFile));
    }

    /** A shared folder may change all day, so only the check of a release is ever superseded. */
    private boolean isSuperseded(BooleanSupplier hasSuccessor) {
        if (capsules && nowMillis() >= lookupAtMillis) {
            lookUp.run();
            lookupAtMillis = nowMillis() + LOOKUP_MILLIS;
            superseded = hasSuccessor.getAsBoolean();
        }
        return superseded;
    }

    private long nowMillis() {
        return parts.clocks().get().steadyMillis();
    }

    private Map<String, String> variables(Optional<Release> release, Path files, boolean rollback) {
        Release.Details details = release.map(Release::details).orElse(Release.Details.UNKNOWN);
        return Map.of(
                "MESH_OUTPUT", folder.root().toString(),
                "MESH_RELEASE", files.toString(),
                "MESH_ROLLBACK", rollback ? "1" : "",
                "MESH_ZONE_VERSION", release.map(it -> it.version().toString()).orElse(""),
                "MESH_CAPSULE_ID",
                        release.filter(_ -> capsules)
                                .map(it -> it.capsule().hex())
                                .orElse(""),
                "MESH_CAPSULE_NAME", UserShell.inert(PeerText.plain(details.name())),
                "MESH_CAPSULE_VERSION", UserShell.inert(PeerText.plain(details.version())));
    }
}
