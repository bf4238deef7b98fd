package org.nonos.mesh.ctl.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.zone.EntryJson;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.get.FollowOutcome;
import org.nonos.mesh.ctl.get.FollowedFolder;
import org.nonos.mesh.ctl.get.Part;
import org.nonos.mesh.ctl.get.Staging;
import org.nonos.mesh.ctl.get.VersionSource;
import org.nonos.mesh.ctl.publish.FolderCapsule;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.follow.FollowDelay;
import org.nonos.mesh.zone.rollout.RolloutStatus;

/** Installs releases into a real folder. Each call of {@link #follow} is one run of {@code mesh follow --once}. */
class FolderRolloutTest {
    private static final List<String> KEY = List.of("key");
    private static final long MINUTE = 60_000;

    @TempDir
    Path work;

    private final Map<String, Published> capsules = new HashMap<>();
    private final Set<String> proved = new HashSet<>();
    /** What the folder held at each run of the hook. */
    private final List<String> hooked = new ArrayList<>();

    private String label = "";
    private int revision;
    private long nowMillis = 1_780_000_000_000L;
    private FollowDelay delay = FollowDelay.NONE;
    private boolean unpack;
    private Runnable duringDownload = () -> {};
    private UpdateHook afterHook = _ -> {};

    private record Published(String name, int number, List<String> files) {}

    /** Each file is given as {@code path=content}, with a star in front if it is executable. */
    private String publish(String name, String... files) {
        String id = Hashes.sha256(new byte[] {(byte) capsules.size()}).hex();
        capsules.put(id, new Published(name, capsules.size(), List.of(files)));
        proved.add(id);
        point(id);
        return id;
    }

    private String release(String... files) {
        return publish("app" + FolderCapsule.ENDING, files);
    }

    private void point(String id) {
        label = id;
        revision++;
    }

    private Path out() {
        return work.resolve("app");
    }

    private void write(Path root, String file) throws IOException {
        String[] parts = file.replaceFirst("^\\*", "").split("=", 2);
        Path path = root.resolve(parts[0]);
        Files.createDirectories(path.getParent());
        Files.writeString(path, parts[1]);
        assertThat(path.toFile().setExecutable(file.startsWith("*"))).isTrue();
    }

    private String content() throws IOException {
        List<String> files = new ArrayList<>();
        try (Stream<Path> paths = Files.walk(out())) {
            for (Path path : paths.filter(Files::isRegularFile).sorted().toList()) {
                files.add((UnixModes.isExecutable(path) ? "*" : "") + out().relativize(path) + "="
                        + Files.readString(path));
            }
        }
        return String.join(" ", files);
    }

    private final class Source implements FollowSource, FolderRollout.Listener {
        @Override
        public ReadJson read(boolean expectsNoNews) {
            return new ReadJson(
                    "r",
                    "capsule",
                    label,
                    "",
                    "zone:" + "0a".repeat(32),
                    "1." + revision,
                    0,
                    true,
                    "",
                    0,
                    0,
                    0,
                    Map.of(),
                    null);
        }

        @Override
        public VersionSource files(ReadJson read) {
            throw new AssertionError("the label names a capsule");
        }

        @Override
        public CapsuleJson find(String id, List<String> required) {
            if (!required.isEmpty() && !proved.contains(id)) {
                throw new CtlFailure(ExitCode.UNPROVEN, "no proof");
            }
            Published it = capsules.get(id);
            return new CapsuleJson(
                    id, it.name(), "", "alice", 1, 1, 1, 1, 1, "", true, 1, it.number(), List.of(), 0, false);
        }

        @Override
        public CapsuleFiles files(CapsuleJson capsule, List<String> required) {
            boolean tree = unpack || capsule.name().endsWith(FolderCapsule.ENDING);
            return new CapsuleFiles(tree, () -> capsule.name().endsWith(".zip"), new VersionSource() {
                @Override
                public Optional<List<EntryJson>> entries() {
                    return Optional.empty();
                }

                @Override
                public void download(Part part, Staging staging) throws IOException {
                    staging.discard();
                    for (String file :
                            tree ? capsules.get(capsule.capsuleId()).files() : List.of(capsule.name() + "=bytes")) {
                        write(staging.content(), file);
                    }
                    duringDownload.run();
                }
            });
        }

        @Override
        public void checked(ReadJson read, FollowOutcome outcome) {}

        @Override
        public void note(String sentence) {}

        @Override
        public void changed() {}
    }

    private RolloutStatus follow(List<String> required, boolean drop) throws IOException, InterruptedException {
        UpdateHook hook = variables -> {
            hooked.add(content());
            afterHook.run(variables);
        };
        FolderTerms terms = new FolderTerms(
                delay, Duration.ZERO, required, drop, unpack, (path, _) -> path.equals("logs"), Optional.of(hook));
        try (FollowedFolder folder = new FollowedFolder(out(), InstantSource.system(), _ -> {})) {
            folder.recover();
            Source source = new Source();
            FolderRollout rollout = new FolderRollout(
                    new FolderRollout.Parts(folder, source, terms, source, () -> Clocks.at(nowMillis), new Random(1)));
            rollout.lookUp(false);
            rollout.work();
            return rollout.status();
        }
    }

    private void succeeds(List<String> required) throws IOException, InterruptedException {
        assertThat(follow(required, false).lastFailure()).isEmpty();
    }

    private String fails(List<String> required) throws IOException, InterruptedException {
        return follow(required, false).lastFailure().orElseThrow().sentence();
    }

    @Test
    void anOlderInstallationIsNamedAndLeftAlone() throws Exception {
        write(out(), "main=old");
        write(out(), "lib=1");
        write(out(), "plugins/stale=old");
        release("lib=1", "main=1", "new=1");

        assertThat(fails(KEY)).contains(": main.", ": plugins/stale.").doesNotContain("lib");
        assertThat(content()).isEqualTo("lib=1 main=old plugins/stale=old");
        assertThat(hooked).isEmpty();

        Files.delete(out().resolve("main"));
        Files.delete(out().resolve("plugins/stale"));
        succeeds(KEY);
        release("main=2");
        succeeds(KEY);
        assertThat(hooked).containsExactly("lib=1 main=1 new=1", "main=2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"main=2", "main=1", "other=2"})
    void anEditStopsTheNextReleaseUntilItIsUndone(String next) throws Exception {
        release("lib=1", "main=1");
        succeeds(List.of());
        write(out(), "main=hotfix");
        assertThat(fails(List.of())).contains("is not the release", "main");

        release("lib=2", next);
        assertThat(fails(List.of())).contains("was not updated", "main");
        assertThat(content()).isEqualTo("lib=1 main=hotfix");

        write(out(), "main=1");
        succeeds(List.of());
        assertThat(hooked).containsExactly("lib=1 main=1", "lib=2 " + next);
    }

    @Test
    void anAddedFileInAFolderThatBecomesAFileStopsTheUpdateBeforeItBegins() throws Exception {
        release("d/a=1", "e/a=1");
        succeeds(List.of());
        write(out(), "d/mine=x");
        release("d=2", "n/x=2");

        assertThat(fails(List.of())).contains("was not updated", "d/mine");
        assertThat(content()).isEqualTo("d/a=1 d/mine=x e/a=1");

        Files.delete(out().resolve("d/mine"));
        succeeds(List.of());
        assertThat(content()).isEqualTo("d=2 n/x=2");
    }

    @Test
    void anEditThatKeepsSizeAndTimeIsNoticed() throws Exception {
        release("main=1");
        succeeds(KEY);
        FileTime time = Files.getLastModifiedTime(out().resolve("main"));
        write(out(), "main=X");
        Files.setLastModifiedTime(out().resolve("main"), time);

        assertThat(fails(KEY)).contains("main");
    }

    @Test
    void anEditDuringTheDownloadKeepsTheHookFromRunning() throws Exception {
        release("main=1");
        succeeds(KEY);
        release("main=2");
        duringDownload = () -> assertThatCode(() -> write(out(), "main=edited")).doesNotThrowAnyException();

        assertThat(fails(KEY)).contains("main");
        assertThat(hooked).containsExactly("main=1");
    }

    @Test
    void addedFilesStayUnlessAProofIsRequiredAndTheyAreNotIgnored() throws Exception {
        release("main=1");
        succeeds(List.of());
        write(out(), "logs/today=x");
        write(out(), "mine=x");
        release("main=2");
        succeeds(List.of());

        assertThat(fails(KEY)).contains("mine", "--ignore").doesNotContain("today");
        Files.delete(out().resolve("mine"));
        succeeds(KEY);
    }

    @Test
    void whatAHookMovesAwayIsRestoredWithoutRunningTheHookAgain() throws Exception {
        release("main=1", "*run=1");
        afterHook = _ -> Files.delete(out().resolve("main"));
        succeeds(KEY);
        succeeds(KEY);
        write(out(), "run=1");
        succeeds(KEY);

        assertThat(content()).isEqualTo("main=1 *run=1");
        assertThat(hooked).hasSize(1);
    }

    @Test
    void aRequirementOutlastsARunWithoutItEvenIfNothingWasInstalled() throws Exception {
        proved.remove(release("main=unproved"));
        assertThat(fails(KEY)).contains("no proof");
        assertThat(fails(List.of())).contains("no proof");
        assertThat(hooked).isEmpty();

        assertThat(follow(List.of(), true).lastFailure()).isEmpty();
        succeeds(List.of());
        assertThat(hooked).containsExactly("main=unproved");
    }

    @Test
    void aRevokedReleaseIsReportedAndGetsNoHook() throws Exception {
        String id = release("main=1");
        afterHook = _ -> {
            throw new CtlFailure(ExitCode.FAILED, "the hook failed");
        };
        assertThat(fails(KEY)).contains("hook failed");

        proved.remove(id);

        assertThat(follow(KEY, false).suspended()).isPresent();
        assertThat(hooked).hasSize(1);
    }

    @Test
    void aDelayGoesOnBetweenRunsAndLaterReleasesDoNotRestartIt() throws Exception {
        delay = new FollowDelay(10 * MINUTE, 10 * MINUTE);
        for (int number = 1; number <= 5; number++) {
            release("main=" + number);
            succeeds(List.of());
            nowMillis += 6 * MINUTE;
        }

        assertThat(hooked).containsExactly("main=1", "main=2", "main=3");
    }

    @Test
    void aReleaseThatIsTakenBackDuringItsDownloadIsNotInstalled() throws Exception {
        String first = release("main=1");
        succeeds(List.of());
        release("main=2");
        duringDownload = () -> {
            nowMillis += MINUTE;
            point(first);
        };

        succeeds(List.of());

        assertThat(content()).isEqualTo("main=1");
        assertThat(hooked).hasSize(1);
    }

    @Test
    void aFailedHookRunsAgainWhenTheNextReleaseIsTakenBackDuringItsDownload() throws Exception {
        String first = release("main=1");
        afterHook = _ -> {
            throw new CtlFailure(ExitCode.FAILED, "the hook failed");
        };
        assertThat(fails(List.of())).contains("hook failed");
        afterHook = _ -> {};
        release("main=2");
        duringDownload = () -> {
            nowMillis += MINUTE;
            point(first);
        };

        succeeds(List.of());

        assertThat(hooked).containsExactly("main=1", "main=1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"app.zip", "app.tar.gz"})
    void aBareArchiveNeverReplacesATree(String name) throws Exception {
        release("main=1");
        succeeds(List.of());
        publish(name, "main=2");

        assertThat(fails(List.of())).contains(name, "empty folder");
        assertThat(hooked).containsExactly("main=1");
    }

    @Test
    void unpackingReplacesAnArchiveThatWasWrittenAsAFile() throws Exception {
        publish("app.zip", "main=1");
        succeeds(List.of());

        unpack = true;
        succeeds(List.of());

        assertThat(hooked).containsExactly("app.zip=bytes", "main=1");
    }

    @Test
    void theFilesOfOldReleasesDoNotPileUp() throws Exception {
        for (int number = 0; number < 10; number++) {
            release("main=" + number);
            succeeds(List.of());
        }

        try (Stream<Path> paths = Files.walk(work)) {
            assertThat(paths.filter(it -> it.endsWith("main"))).hasSize(2);
        }
    }
}
