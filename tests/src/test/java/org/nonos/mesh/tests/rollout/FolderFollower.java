package org.nonos.mesh.tests.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.apps.releases.follow.FollowTable;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.follow.FolderRollout;
import org.nonos.mesh.ctl.follow.FolderTerms;
import org.nonos.mesh.ctl.follow.HookFailure;
import org.nonos.mesh.install.FollowOutcome;
import org.nonos.mesh.install.FollowedFolder;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.RolloutStatus;
import org.nonos.mesh.tests.model.Folders;

/** A real folder that a {@link FolderRollout} writes, with a hook that checks what it is given. */
final class FolderFollower extends Follower implements FolderRollout.Listener {

    /** The folder's listing and the rollout's state take less than this. */
    private static final long MAX_RECORD_BYTES = 8_000;

    private final Path home;
    private final Path root;
    private Options options = Options.DEFAULT;
    private Optional<FollowedFolder> folder = Optional.empty();
    private FolderRollout rollout;
    private Optional<Published> hooked = Optional.empty();
    private Optional<Path> edited = Optional.empty();
    private Optional<Published> failed = Optional.empty();
    private Optional<Published> rolledBack = Optional.empty();
    private long sessions;
    private boolean hookFails;
    private boolean hookEdits;

    @FunctionalInterface
    interface Task<T> {
        T run() throws IOException, InterruptedException;
    }

    /** @param home gets the folder, and whatever the command stores beside it */
    FolderFollower(Path home, Machine machine, Publisher publisher, Tally tally, RandomGenerator random) {
        super(Role.FOLDER, machine, publisher, tally, random);
        this.home = home;
        this.root = home.resolve("app");
        unchecked(() -> Files.createDirectories(home));
        open();
    }

    @Override
    void command(Options next) {
        oracle.asked(next);
        options = next;
        startCommand();
    }

    @Override
    void open() {
        openTable(new FollowTable.Settings(List.of(), false, false));
        startCommand();
    }

    private void startCommand() {
        startCommand(false);
    }

    private void startCommand(boolean retry) {
        close();
        Network network = machine.network;
        FolderTerms terms = new FolderTerms(
                FolderSource.spec(this, options.required(), options.delay()),
                Duration.ZERO,
                options.dropRequirement(),
                false,
                (_, _) -> false,
                List.of(),
                new FolderTerms.Hooks(Optional.empty(), Optional.of(run -> hook(run.variables())), retry));
        rollout = unchecked(() -> {
            folder = Optional.of(new FollowedFolder(root, () -> Instant.ofEpochMilli(network.nowMillis()), _ -> {}));
            folder.get().recover();
            return new FolderRollout(new FolderRollout.Parts(
                    folder.get(),
                    new FolderSource(this, Long.toHexString(++sessions)),
                    terms,
                    this,
                    () -> Clocks.at(network.nowMillis())));
        });
    }

    void close() {
        folder.ifPresent(it -> unchecked(() -> {
            it.close();
            return it;
        }));
        folder = Optional.empty();
    }

    private void hook(Map<String, String> variables) throws IOException {
        noticeRollback(publisher.release(
                Bytes32.parseHex(variables.get("MESH_CAPSULE_ID")).asOptional().orElseThrow()));
        Published release = oracle.running().orElseThrow();
        assertThat(variables).containsEntry("MESH_CAPSULE_ID", release.id().hex());
        assertThat(oracle.meets(release))
                .as("the hook's %s meets the requirement", release)
                .isTrue();
        assertThat(Folders.read(root).equals(Published.filesOf(release.content())))
                .as("the hook gets exactly the files of %s", release)
                .isTrue();
        machine.step();
        boolean fails = hookFails || hookEdits;
        if (hookEdits) {
            hookEdits = false;
            editFile();
        }
        if (fails) {
            failed = Optional.of(release);
            throw new HookFailure("ended with status 1");
        }
        tally.count(Tally.Outcome.HOOK_RAN);
        failed = Optional.empty();
        hooked = Optional.of(release);
    }

    /** After a failed hook, the folder may return to the last release whose hook has succeeded, and to no other. */
    private void noticeRollback(Published present) {
        if (failed.isPresent()
                && failed.equals(oracle.running())
                && !failed.get().equals(present)
                && hooked.equals(Optional.of(present))) {
            rolledBack = failed;
            failed = Optional.empty();
            oracle.wentBackTo(present);
        }
    }

    /** A release that was rolled back stays out until the operator asks for it. */
    private void retryIfRepaired() {
        if (rolledBack.isPresent() && !hookFails) {
            rolledBack = Optional.empty();
            startCommand(true);
        }
    }

    void letHookFail(boolean fails) {
        hookFails = fails;
        retryIfRepaired();
    }

    void letHookEdit() {
        hookEdits = true;
    }

    void editFile() {
        if (edited.isEmpty()) {
            edited = Optional.of(root.resolve(random.nextBoolean() ? "main" : "licence"));
            unchecked(() -> Files.writeString(edited.orElseThrow(), "edited here"));
        }
    }

    /** The command's error tells the operator to do this. */
    void deleteEditedFile() {
        hookEdits = false;
        edited.ifPresent(file -> unchecked(() -> Files.deleteIfExists(file)));
        edited = Optional.empty();
        retryIfRepaired();
    }

    @Override
    void lookUp(boolean recheck) {
        try {
            unchecked(() -> {
                rollout.lookUp(recheck);
                return rollout;
            });
        } catch (CtlFailure _) {
            // The rollout's status has the failure.
        }
    }

    @Override
    long advance() {
        boolean wasToEdit = hookEdits;
        long idleMillis = unchecked(rollout::work);

        if (wasToEdit && !hookEdits) {
            // The hook is tried again within a minute, which is sooner than the operator can repair the folder.
            machine.network.runUntil(() -> false, idleMillis);
            return 0;
        }
        return idleMillis;
    }

    @Override
    RolloutStatus status() {
        return rollout.status();
    }

    @Override
    public void checked(ReadJson read, FollowOutcome outcome) {
        runs(publisher.release(Bytes32.parseHex(read.contentId()).asOptional().orElseThrow()));
    }

    @Override
    public void note(String sentence) {
        // Notes are only for the user's terminal.
    }

    @Override
    void checkUse(List<String> findings) {
        checkBrowser();
        if (!hooked.equals(oracle.running())) {
            assertThat(findings)
                    .as("a finding says why the hook has not had %s", oracle.running())
                    .contains(FAILED);
        }
        long bytes = unchecked(() -> {
            try (Stream<Path> paths = Files.walk(home)) {
                return paths.filter(Files::isRegularFile)
                        .mapToLong(it -> it.toFile().length())
                        .sum();
            }
        });
        assertThat(bytes)
                .as("the bytes of the installed, the staged and the replaced files")
                .isLessThanOrEqualTo(3L * Published.MAX_BYTES + MAX_RECORD_BYTES);
    }

    @Override
    boolean rejects(Published release) {
        return edited.isPresent() || release.bareZip() || rolledBack.equals(Optional.of(release));
    }

    static <T> T unchecked(Task<T> task) {
        try {
            return task.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
