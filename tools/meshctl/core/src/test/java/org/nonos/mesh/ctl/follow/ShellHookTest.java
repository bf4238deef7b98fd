package org.nonos.mesh.ctl.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs hooks in a real shell. Each command writes the id of a child process into the file {@code child}. */
@Tag("slow")
class ShellHookTest {
    private static final String START_CHILD = "sleep 300 2>/dev/null & echo $! >part; mv part child; ";

    @TempDir
    Path work;

    private void run(String command, Optional<Duration> timeout, BooleanSupplier superseded) throws Exception {
        new ShellHook(command, timeout, true)
                .run(new UpdateHook.Run(Map.of(), Optional.of(work), superseded, work.resolve("process")));
    }

    private boolean hasChild() {
        return Files.exists(work.resolve("child"));
    }

    /** A process that has ended, but that nobody has collected, has no command. */
    private Optional<ProcessHandle> child() throws IOException {
        return ProcessHandle.of(
                        Long.parseLong(Files.readString(work.resolve("child")).strip()))
                .filter(it -> it.info().command().isPresent());
    }

    @Test
    void aHookThatIsSupersededTakesItsChildrenWithIt() throws IOException {
        assertThatThrownBy(() -> run(START_CHILD + "wait", Optional.empty(), this::hasChild))
                .hasMessageContaining("newer version");
        assertThat(child()).isEmpty();
    }

    @Test
    void aTimeLimitCountsAsAFailure() {
        assertThatThrownBy(() -> run("exec sleep 300", Optional.of(Duration.ofMillis(1)), () -> false))
                .isInstanceOf(HookFailure.class)
                .hasMessageContaining("--hook-timeout");
    }

    @Test
    void aHookThatSucceedsMayLeaveADaemon() throws Exception {
        run(START_CHILD + "true", Optional.empty(), () -> false);
        assertThat(child().map(ProcessHandle::destroy)).contains(true);
    }

    @Test
    void theNextRunStopsAHookThatIsLeftOver() throws IOException {
        BooleanSupplier nextRun = () -> {
            if (hasChild()) {
                assertThatCode(() -> ShellHook.stopLeftover(work.resolve("process")))
                        .doesNotThrowAnyException();
            }
            return false;
        };
        assertThatThrownBy(() -> run(START_CHILD + "wait", Optional.empty(), nextRun))
                .hasMessageContaining("status 143");
        assertThat(child()).isEmpty();
    }

    @Test
    void aNewerReleaseDoesNotShortenATimeLimit() throws Exception {
        run("sleep 1; touch migrated", Optional.of(Duration.ofMinutes(5)), () -> true);
        assertThat(work.resolve("migrated")).exists();
    }

    @Test
    void aFailureQuotesABoundedEndOfTheOutputAndADaemonSurvivesIt() throws IOException {
        ShellHook hook = new ShellHook(
                START_CHILD + "seq 100000; printf '\\033[31mCannot find module\\a\\n' >&2; exit 3",
                Optional.empty(),
                true,
                true);

        assertThatThrownBy(() ->
                        hook.run(new UpdateHook.Run(Map.of(), Optional.of(work), () -> false, work.resolve("process"))))
                .hasMessageEndingWith("100000 | Cannot find module)")
                .satisfies(it -> assertThat(it.getMessage()).hasSizeLessThan(400));
        assertThat(child().orElseThrow().destroy()).isTrue();
    }
}
