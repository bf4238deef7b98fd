package org.nonos.mesh.ctl.autostart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.platform.login.Launch;
import org.nonos.mesh.platform.login.SystemdUserService;
import org.nonos.mesh.platform.login.UserService;
import org.nonos.mesh.platform.process.Programs;

class AutostartTest {
    @TempDir
    Path home;

    private final FakeSystemd systemd = new FakeSystemd();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private Programs programs = systemd;
    private Duration timeout = Duration.ofMinutes(1);
    private int probesUntilReady;

    private Autostart autostart() {
        return new Autostart(
                new SystemdUserService(home, programs),
                new PrintStream(out, true, UTF_8),
                _ -> --probesUntilReady <= 0,
                timeout);
    }

    private void install() throws IOException, InterruptedException {
        install("data");
    }

    private void install(String folder) throws IOException, InterruptedException {
        autostart().install(new Launch(Path.of("/opt/mesh"), home.resolve(folder), Path.of("/opt/java")));
    }

    private Path unit() {
        return home.resolve(".config/systemd/user/sovereign-mesh.service");
    }

    private FileChannel lockAsANodeDoes() throws IOException {
        Path file = Files.createDirectories(home.resolve("data/gateway")).resolve("lock");
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        channel.lock();
        return channel;
    }

    private static void assertFails(ThrowingCallable action, int status, String... words) {
        assertThatThrownBy(action)
                .hasMessageContainingAll(words)
                .satisfies(e -> assertThat(ExitCode.of(e)).isEqualTo(status));
    }

    @Test
    void installEnablesTheUnitAndWaitsForTheNode() throws Exception {
        probesUntilReady = 3;
        install();

        assertThat(probesUntilReady).isZero();
        assertThat(systemd.enabled).isTrue();
    }

    @Test
    void oddPathsAreQuotedAndReadBack() throws Exception {
        Path data = home.resolve("a \"b\" 5%h $HOME\\\nc");
        autostart().install(new Launch(Path.of("/it's $x/mesh"), data, Path.of("/jdk $25%")));

        assertThat(Files.readAllLines(unit()))
                .contains(
                        "ExecStart=/bin/sh \"/it's $$x/mesh\" up \"--data=" + home
                                + "/a \\\"b\\\" 5%%h $$HOME\\\\\\x0ac\"",
                        "Environment=\"JAVA_HOME=/jdk $25%%\"");
        assertThat(new SystemdUserService(home, systemd).find()).contains(new UserService.Installed(data, true, true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"failed", "auto-restart", "dead"})
    void aNodeThatEndsShowsItsLogAndLeavesNoService(String state) {
        systemd.stateAfterStart = state;

        assertFails(this::install, ExitCode.FAILED, "ended before", "port 8640 is in use", "was not installed");
        assertThat(unit()).doesNotExist();
        assertThat(systemd.enabled).isFalse();
    }

    @Test
    void aNodeThatNeverGetsReadyIsStopped() {
        probesUntilReady = Integer.MAX_VALUE;
        timeout = Duration.ZERO;
        systemd.journal = new Programs.Result(1, "insufficient permissions");

        assertFails(this::install, ExitCode.FAILED, "not ready within", "run mesh up to see why");
        assertThat(systemd.state).isEqualTo("dead");
    }

    @Test
    void aFailedRestartKeepsTheService() throws Exception {
        install();
        systemd.stateAfterStart = "failed";

        assertFails(this::install, ExitCode.FAILED, "stays installed");
        assertThat(unit()).exists();
    }

    @Test
    void aNodeThatWasStartedByHandIsLeftAlone() throws Exception {
        try (FileChannel _ = lockAsANodeDoes()) {
            assertFails(this::install, ExitCode.CONFIG, "a node already runs");
        }
        assertThat(unit()).doesNotExist();
    }

    @Test
    void installingAgainRestartsTheNodeButDoesNotChangeItsFolder() throws Exception {
        install();
        try (FileChannel _ = lockAsANodeDoes()) {
            install();
        }
        assertFails(() -> install("other"), ExitCode.CONFIG, "mesh service remove");
        assertThat(systemd.starts).isEqualTo(2);
    }

    @Test
    void aUnitOfTheUsersOwnIsNeitherOverwrittenNorRemoved() throws Exception {
        install();
        Files.writeString(unit(), "[Service]");

        assertFails(this::install, ExitCode.CONFIG, "not written by mesh service");
        assertFails(autostart()::remove, ExitCode.CONFIG, "not written by mesh service");
        assertThat(unit()).hasContent("[Service]");
    }

    @Test
    void withoutSystemdNothingIsWritten() {
        systemd.refusedVerb = "show";
        assertFails(this::install, ExitCode.UNREACHABLE, "Access denied", "login session");

        programs = _ -> Programs.execute(List.of(home.resolve("systemctl").toString()));
        assertFails(this::install, ExitCode.UNREACHABLE, "needs systemd", "mesh up");
        assertThat(home).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"enable", "restart"})
    void aRefusalOfSystemdIsPassedOn(String verb) {
        systemd.refusedVerb = verb;

        assertFails(this::install, ExitCode.FAILED, verb, "Access denied");
        assertThat(unit()).doesNotExist();
    }

    @Test
    void removeStopsTheNodeKeepsItsDataAndCanBeRepeated() throws Exception {
        install();
        autostart().remove();
        autostart().remove();

        assertThat(systemd.state).isEqualTo("dead");
        assertThat(home.resolve("data")).isDirectory();
        assertThat(autostart().status()).isEqualTo(ExitCode.NOT_FOUND);
    }

    @ParameterizedTest
    @CsvSource({"running, 0, 0, ready", "running, 9, 69, started", "failed, 9, 69, stopped", "dead, 0, 69, runs outside"
    })
    void statusIsZeroOnlyForAReadyNodeOfTheService(String state, int probes, int status, String text) throws Exception {
        install();
        systemd.state = state;
        probesUntilReady = probes;

        assertThat(autostart().status()).isEqualTo(status);
        assertThat(out.toString(UTF_8)).contains("node     " + text);
    }

    @Test
    void settingsInTheEnvironmentAreNotDroppedSilently() {
        String launcher = "SOVEREIGN_MESH_LAUNCHER";

        assertThat(ShellLaunch.of(Path.of("data"), Map.of(launcher, "/mesh", "MESH_DATA_DIR", "data"))
                        .data())
                .isAbsolute();
        assertFails(
                () -> ShellLaunch.of(home, Map.of(launcher, "/mesh", "MESH_REALM", "ours")),
                ExitCode.CONFIG,
                "MESH_REALM",
                "mesh.properties");
    }
}
