package org.nonos.mesh.tests.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.follow.HookFailure;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.rollout.RolloutStatus;

/** Tests {@code follow --atomic} on a real disk. The hook fails for every release that contains the word "bad". */
class AtomicRolloutTest extends WithFakeReleases {
    private static final List<String> NONE = List.of();

    @BeforeEach
    void failForBadReleases() {
        atomic = true;
        afterHook = _ -> {
            if (content().contains("bad")) {
                throw new HookFailure("ended with status 3");
            }
        };
    }

    private void install(String... files) throws Exception {
        release(files);
        succeeds(NONE);
    }

    private String[] releaseFolders() {
        return work.resolve("app.releases").toFile().list();
    }

    @Test
    void eachReleaseGetsItsOwnFolder() throws Exception {
        install("main=0");
        for (int number = 1; number <= 11; number++) {
            Path before = out().toRealPath();
            install("main=" + number);
            assertThat(content()).isEqualTo("main=" + number);
            assertThat(content(before)).isEqualTo("main=" + (number - 1));
            assertThat(releaseFolders()).hasSize(number + 1);
            // A forgotten option must not make the follow write into a release's folder.
            atomic = false;
        }
        assertThat(Files.readSymbolicLink(out())).isRelative();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void aCrashLeavesOneWholeReleaseAndTheNextRunFinishes(int step) throws Exception {
        install("a=1", "b=1");
        release("a=2", "b=2");
        crashAt(step);
        assertThat(content()).isIn("a=1 b=1", "a=2 b=2");

        succeeds(NONE);
        assertThat(hooked).endsWith("a=2 b=2").containsOnlyOnce("a=2 b=2");
        // A folder whose switch had begun before the crash counts as an old release.
        assertThat(releaseFolders()).hasSizeBetween(2, 3);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void anInstallationByHandIsSetAsideForGoodEvenAfterACrash(int step) throws Exception {
        write(out(), "main=mine");
        release("main=1");
        crashAt(step);
        succeeds(NONE);
        install("main=2");
        install("main=3");

        assertThat(hooked).containsExactly("main=1", "main=2", "main=3");
        assertThat(content(work.resolve("app.before-mesh-1"))).isEqualTo("main=mine");
    }

    private void crashAt(int step) {
        AtomicInteger steps = new AtomicInteger();
        beforeStep = () -> {
            if (steps.incrementAndGet() == step) {
                throw new IllegalStateException("crash");
            }
        };
        assertThatThrownBy(() -> succeeds(NONE)).hasMessage("crash");
    }

    @Test
    void aFullDiskIsReportedAndChangesNothing() throws Exception {
        install("main=1");
        release("main=2");
        duringDownload = () -> {
            throw new UncheckedIOException(new IOException("No space left on device"));
        };

        assertThat(fails(NONE)).contains("the disk is full");
        assertThat(content()).isEqualTo("main=1");
        assertThat(content(work)).doesNotContain("main=2");
    }

    @Test
    void theLinkOfAnotherToolIsSetAsideAndItsFolderStays() throws Exception {
        write(work, "releases/2026/main=mine");
        Files.createSymbolicLink(out(), Path.of("releases/2026"));
        install("main=1");
        install("main=2");

        assertThat(content()).isEqualTo("main=2");
        assertThat(content(work.resolve("releases"))).isEqualTo("2026/main=mine");
        assertThat(work.resolve("app.before-mesh-1/main")).hasContent("mine");
    }

    @Test
    void aFolderThatBecomesAtomicKeepsItsRequirement() throws Exception {
        atomic = false;
        release("main=1");
        succeeds(KEY);
        atomic = true;
        succeeds(NONE);
        assertThat(out()).isSymbolicLink();

        proved.remove(release("main=2"));
        assertThat(fails(NONE)).contains("no proof");
        assertThat(hooked).containsExactly("main=1", "main=1");
    }

    @Test
    void aFailedHookBringsThePreviousReleaseBackOnce() throws Exception {
        String good = release("main=1");
        succeeds(NONE);
        String bad = release("main=bad");
        assertThat(fails(NONE)).contains("status 3", "started again", "--retry");

        RolloutStatus later = follow(NONE, false);
        assertThat(later.phase()).isEqualTo(RolloutStatus.Phase.FAILED);
        assertThat(later.running().orElseThrow().capsule().hex()).isEqualTo(good);
        assertThat(later.state().wanted().orElseThrow().capsule().hex()).isEqualTo(bad);

        release("main=bad again");
        assertThat(fails(NONE)).contains("started again");
        install("main=2");
        assertThat(hooked).containsExactly("main=1", "main=bad", "main=1", "main=bad again", "main=1", "main=2");
    }

    @Test
    void aRolledBackReleaseIsTriedAgainOnRequestOrWhenTheLabelReturns() throws Exception {
        String good = release("main=1");
        succeeds(NONE);
        String bad = release("main=bad");
        assertThat(fails(NONE)).contains("put back");
        point(good);
        succeeds(NONE);
        point(bad);
        assertThat(fails(NONE)).contains("put back");
        retry = true;
        afterHook = _ -> {};
        succeeds(NONE);

        assertThat(hooked).containsExactly("main=1", "main=bad", "main=1", "main=bad", "main=1", "main=bad");
    }

    @Test
    void aHookThatWasInterruptedByACrashCanStillRollBack() throws Exception {
        install("main=1");
        release("main=bad");
        crashAt(5);

        assertThat(fails(NONE)).contains("started again");
        assertThat(hooked).containsExactly("main=1", "main=bad", "main=1");
    }

    @Test
    void aFailedRestartIsReportedAndRepeated() throws Exception {
        install("main=1");
        release("main=2");
        afterHook = _ -> {
            throw new HookFailure("ended with status 3");
        };
        assertThat(fails(NONE)).contains("failed for that release too");

        afterHook = _ -> {};
        assertThat(fails(NONE)).contains("started again");
        assertThat(hooked).endsWith("main=1").containsOnlyOnce("main=2");
    }

    @Test
    void anInstallationByHandComesBackIfTheFirstReleaseFails() throws Exception {
        write(out(), "main=mine");
        release("main=bad");
        assertThat(fails(NONE)).contains("started again");
        assertThat(fails(NONE)).contains("started again");
        assertThat(Files.isSymbolicLink(out())).isFalse();

        install("main=1");
        assertThat(hooked).containsExactly("main=bad", "main=mine", "main=1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nothingUnprovedComesBack(boolean revoked) throws Exception {
        String first = release("main=1", "lib.js=1");
        succeeds(KEY);
        if (revoked) {
            proved.remove(first);
        } else {
            write(out(), "lib.js=edited");
            duringDownload = () -> duringDownload = AtomicRolloutTest::findNoSource;
        }
        release("main=bad");

        assertThat(fails(KEY)).contains("has the new version");
        assertThat(hooked).containsExactly("lib.js=1 main=1", "main=bad");
    }

    @Test
    void logsComeAlongAndForeignFoldersStay() throws Exception {
        install("main.js=1");
        write(out(), "app.log=line");
        write(work, "app.releases/7-0123abcd/main=foreign");
        install("main.js=2");
        install("main.js=3");
        assertThat(content()).isEqualTo("app.log=line main.js=3");
        assertThat(content(work)).contains("7-0123abcd/main=foreign");
    }

    @ParameterizedTest
    @ValueSource(strings = {"app", "app.releases", "app/d", "app/d/main"})
    void whatWasDeletedIsInstalledAgain(String deleted) throws Exception {
        install("d/main=1");
        FileTrees.delete(work.resolve(deleted));
        succeeds(NONE);

        assertThat(content()).isEqualTo("d/main=1");
        assertThat(hooked).hasSize(deleted.startsWith("app/") ? 1 : 2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUndoDownloadsOnlyIfThePreviousFolderLacksAFile(boolean damaged) throws Exception {
        String first = release("a.js=1", "b=1");
        succeeds(NONE);
        if (damaged) {
            Files.delete(out().resolve("a.js"));
        }
        String second = release("a.js=2", "b=2");
        succeeds(NONE);
        AtomicInteger downloads = new AtomicInteger();
        duringDownload = downloads::incrementAndGet;
        for (String id : List.of(first, second)) {
            point(id);
            succeeds(NONE);
        }

        assertThat(hooked).containsExactly("a.js=1 b=1", "a.js=2 b=2", "a.js=1 b=1", "a.js=2 b=2");
        assertThat(downloads).hasValue(damaged ? 1 : 0);
        assertThat(releaseFolders()).hasSize(damaged ? 3 : 2);
    }

    @Test
    void aPrivateOutputFolderStaysPrivate() throws Exception {
        UnixModes.set(Files.createDirectory(out()), 0750);
        install("main=1");

        assertThat(UnixModes.of(work.resolve("app.releases"))).isEqualTo(0750);
    }

    private static void findNoSource() {
        throw new CtlFailure(ExitCode.TRY_LATER, "no node has the capsule");
    }
}
