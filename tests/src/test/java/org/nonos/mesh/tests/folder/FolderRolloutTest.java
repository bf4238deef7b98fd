package org.nonos.mesh.tests.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.ctl.follow.HookFailure;
import org.nonos.mesh.rollout.follow.FollowDelay;
import org.nonos.mesh.zone.Label;

/** Installs releases into a real folder. Each call of {@link #follow} is one run of {@code mesh follow --once}. */
class FolderRolloutTest extends WithFakeReleases {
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
            throw new HookFailure("ended with status 3");
        };
        assertThat(fails(KEY)).contains("status 3");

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
    void aReleaseThatWaitedUnderAnotherLabelIsNotInstalled() throws Exception {
        delay = new FollowDelay(MINUTE, MINUTE);
        followed = Optional.of(new Label("canary"));
        release("main=1");
        succeeds(List.of());
        release("main=canary");
        succeeds(List.of());

        followed = Optional.of(new Label("stable"));
        release("main=stable");
        for (int round = 0; round < 2; round++) {
            nowMillis += MINUTE;
            succeeds(List.of());
        }
        assertThat(hooked).containsExactly("main=1", "main=stable");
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
            throw new HookFailure("ended with status 3");
        };
        assertThat(fails(List.of())).contains("status 3");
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
