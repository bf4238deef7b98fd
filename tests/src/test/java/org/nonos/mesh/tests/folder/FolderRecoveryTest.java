package org.nonos.mesh.tests.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.ctl.follow.HookFailure;
import org.nonos.mesh.ctl.follow.UpdateHook;
import org.nonos.mesh.platform.file.FileTrees;

/** A server recovers from crashes and damage without its operator. */
class FolderRecoveryTest extends WithFakeReleases {
    private static final List<String> NONE = List.of();

    @BeforeEach
    void letTheReleaseDecideItsStart() {
        atomic = true;
        afterHook = _ -> {
            if (content().contains("reboots")) {
                throw new IllegalStateException("reboot");
            }
            if (content().contains("bad")) {
                throw new HookFailure("ended with status 3");
            }
        };
    }

    private void crashTwice() {
        release("main=reboots");
        assertThatThrownBy(() -> succeeds(NONE)).hasMessage("reboot");
        assertThatThrownBy(() -> succeeds(NONE)).hasMessage("reboot");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReleaseFailsAfterTwoInterruptedStartsAndItsRepairGetsIn(boolean atomically) throws Exception {
        atomic = atomically;
        release("main=1");
        succeeds(NONE);
        crashTwice();
        assertThat(fails(NONE)).contains("interrupted twice");
        assertThat(fails(NONE)).contains("interrupted twice");
        assertThat(content()).isEqualTo("main=1");
        release("main=2");
        succeeds(NONE);
        assertThat(hooked).endsWith("main=2");
    }

    @Test
    void aLinkThatWasRedirectedByHandDoesNotBecomeTheWayBack() throws Exception {
        release("main=1");
        succeeds(NONE);
        Path good = out().toRealPath();
        release("main=bad");
        fails(NONE);
        try (Stream<Path> releases = Files.list(good.getParent())) {
            Path failed = releases.filter(it -> !it.equals(good)).findFirst().orElseThrow();
            Files.delete(out());
            Files.createSymbolicLink(out(), out().getParent().toRealPath().relativize(failed));
        }

        release("main=bad again");
        fails(NONE);

        assertThat(content()).isEqualTo("main=1");
        assertThat(hooked).endsWith("main=bad again", "main=1");
    }

    @Test
    void theOperatorCanRetryAFirstReleaseThatWasInterruptedTwice() throws Exception {
        crashTwice();
        afterHook = _ -> {};
        assertThat(fails(NONE)).contains("--retry");
        retry = true;
        succeeds(NONE);
        assertThat(hooked).hasSize(3);
    }

    @Test
    void aRollbackStartsOnlyWhatTheProofCovers() throws Exception {
        release("*main=1");
        succeeds(KEY);
        Path first = out().toRealPath();
        UpdateHook start = afterHook;
        afterHook = run -> {
            if (content().contains("bad")) {
                write(first, "*main=edited");
                write(first, "app.log=line");
            }
            start.run(run);
        };
        release("main=bad");
        assertThat(fails(KEY)).contains("started again");
        assertThat(hooked).containsExactly("*main=1", "main=bad", "*main=1");
        assertThat(content(work)).contains("main=edited", "app.log=line");
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "false, true"})
    void aRollbackWritesADeletedReleaseAgain(boolean withProof, boolean allDeleted) throws Exception {
        List<String> required = withProof ? KEY : NONE;
        release("main=1", "lib/part=1");
        succeeds(required);
        Path first = out().toRealPath();
        afterHook = _ -> {
            if (content().equals("main=bad")) {
                delete(allDeleted ? first.getParent() : first);
                throw new HookFailure("ended with status 1");
            }
        };
        release("main=bad");
        assertThat(fails(required)).contains("started again");
        assertThat(hooked).containsExactly("lib/part=1 main=1", "main=bad", "lib/part=1 main=1");
    }

    @Test
    void aDeletedCopyOfTheFailingReleaseIsNoWayBack() throws Exception {
        release("main=bad");
        fails(NONE);
        delete(out().toRealPath());
        assertThat(fails(NONE)).doesNotContain("put back");
        assertThat(hooked).containsExactly("main=bad", "main=bad");
    }

    private static void delete(Path folder) {
        try {
            FileTrees.delete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aRollbackKeepsIgnoredFilesAndWhatTheCheckHasBuilt() throws Exception {
        check = Optional.of(run -> write(run.folder().orElseThrow(), "built=1"));
        release("main=1");
        succeeds(NONE);
        write(out(), "logs/today=line");
        release("main=bad");
        assertThat(fails(NONE)).contains("started again");
        assertThat(content()).isEqualTo("built=1 logs/today=line main=1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"page=bad", "page=undone"})
    void aReturningFileIsNewerThanTheOneThatItReplaces(String second) throws Exception {
        String first = release("page=1", "style=1");
        succeeds(NONE);
        AtomicLong seenSeconds = new AtomicLong(Long.MAX_VALUE);
        UpdateHook start = afterHook;
        afterHook = run -> {
            if (content().equals(second)) {
                seenSeconds.set(pageSeconds());
            }
            start.run(run);
        };
        release(second);
        follow(NONE, false);
        point(first);
        succeeds(NONE);
        assertThat(pageSeconds()).isGreaterThan(seenSeconds.get());
    }

    private long pageSeconds() throws IOException {
        return Files.getLastModifiedTime(out().resolve("page")).to(TimeUnit.SECONDS);
    }

    @Test
    void aJobThatItsOperatorStopsDoesNotCountAgainstTheRelease() throws Exception {
        release("main=1");
        afterHook = _ -> {
            throw new InterruptedException();
        };
        assertThatThrownBy(() -> succeeds(NONE)).isInstanceOf(InterruptedException.class);
        assertThatThrownBy(() -> succeeds(NONE)).isInstanceOf(InterruptedException.class);
        afterHook = _ -> {};
        succeeds(NONE);
    }

    @Test
    void aFailedFirstReleaseIsNotStartedAgainBeforeItsRepair() throws Exception {
        release("main=bad");
        fails(NONE);
        release("main=2");
        succeeds(NONE);
        assertThat(hooked).containsExactly("main=bad", "main=2");
    }
}
