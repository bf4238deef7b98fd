package org.nonos.mesh.ctl.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.ctl.MeshCtl;
import picocli.CommandLine.Command;

/** The script {@code mesh}, with a JDK that only says how it was called. */
@Tag("slow")
class LauncherTest {

    private static final Path SCRIPT = Path.of("..", "..", "mesh");

    @TempDir
    Path root;

    @BeforeEach
    void install() throws IOException {
        Files.copy(SCRIPT, root.resolve("mesh"));
        Files.copy(
                SCRIPT.resolveSibling("packaging/version"),
                Files.createDirectory(root.resolve("packaging")).resolve("version"));
        Files.writeString(root.resolve("pom.xml"), "<revision>1.2.3</revision>");
        Files.createDirectories(root.resolve("node/target"));
        Files.createFile(root.resolve("node/target/mesh-node-1.2.3-exec.jar"));
        Files.createDirectories(root.resolve("tools/meshctl/target"));
        Files.createFile(root.resolve("tools/meshctl/target/meshctl-1.2.3-exec.jar"));
        Files.createDirectories(root.resolve("jdk/bin"));
        Files.writeString(root.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
        Path java = Files.writeString(root.resolve("jdk/bin/java"), """
                #!/bin/sh
                locale charmap
                printf '%s\\n' "$@"
                """);
        assertThat(java.toFile().setExecutable(true)).isTrue();
    }

    private Process start(Map<String, String> environment, String... arguments) throws Exception {
        List<String> command =
                new ArrayList<>(List.of("sh", root.resolve("mesh").toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", "/usr/bin:/bin", "JAVA_HOME", root.resolve("jdk") + ""));
        builder.environment().putAll(environment);
        return builder.start();
    }

    private List<String> run(Map<String, String> environment, String... arguments) throws Exception {
        Process ran = start(environment, arguments);
        String output = new String(ran.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(ran.waitFor()).as(output).isZero();
        return output.lines().toList();
    }

    @Test
    void lettersBeyondAsciiReachJavaInEveryLocale() throws Exception {
        for (String locale : List.of("C", "POSIX", "xx_XX.UTF-8", "")) {
            assertThat(run(Map.of("LC_ALL", locale), "capsule", "publish", "größe.txt"))
                    .as(locale)
                    .startsWith("UTF-8")
                    .endsWith("capsule", "publish", "größe.txt");
        }
    }

    @Test
    void everyVerbOfMeshctlIsPassedOn() throws Exception {
        for (Class<?> verb : MeshCtl.COMMANDS) {
            Command command = verb.getAnnotation(Command.class);
            if (!command.hidden() && !command.helpCommand()) {
                assertThat(run(Map.of(), command.name(), "--help")).endsWith(command.name(), "--help");
            }
        }
    }

    @Test
    void anOperatorsCollectorStandsInPlaceOfOurs() throws Exception {
        assertThat(run(Map.of(), "status")).contains("-XX:+UseSerialGC");
        assertThat(run(Map.of("JDK_JAVA_OPTIONS", "-XX:+UseZGC"), "status")).doesNotContain("-XX:+UseSerialGC");
    }

    @Test
    void whoStartsMeanwhileWaitsForThePreparation() throws Exception {
        Process preparing = new ProcessBuilder("cat").start();
        Path busy = Files.createDirectories(root.resolve("target")).resolve("busy");
        Files.createSymbolicLink(busy, Path.of(String.valueOf(preparing.pid())));
        Process waiting = start(Map.of(), "up");
        try {
            assertThat(waiting.inputReader().readLine())
                    .isEqualTo("waiting for process " + preparing.pid()
                            + ", which builds the node or prepares its quick starts");
            assertThat(Files.readSymbolicLink(busy)).hasToString(String.valueOf(preparing.pid()));
            assertThat(waiting.isAlive()).isTrue();
        } finally {
            preparing.destroyForcibly().waitFor();
        }

        assertThat(waiting.inputReader().lines()).endsWith("up");
        assertThat(waiting.waitFor()).isZero();

        assertThat(Files.isSymbolicLink(busy)).isFalse();
    }

    @Test
    void aFolderWithoutSymbolicLinksIsPreparedWithoutTheLock() throws Exception {
        Path ln = Files.writeString(root.resolve("jdk/bin/ln"), "#!/bin/sh\nexit 1\n");
        assertThat(ln.toFile().setExecutable(true)).isTrue();
        assertThat(run(Map.of("PATH", ln.getParent() + ":/usr/bin:/bin"), "up"))
                .anyMatch(line -> line.contains("busy cannot be created"))
                .endsWith("up");
    }

    @Test
    void theLoginServiceFindsAnotherJavaAfterAnUpdate() throws Exception {
        String jar = root.resolve("service.jar").toString();
        assertThat(run(Map.of("PATH", root.resolve("jdk/bin") + ":/usr/bin:/bin"), "supervise", root + "/removed", jar))
                .endsWith("-jar", jar);
    }

    @Test
    void helpIsMeshctlsAndBuildsNothing() throws Exception {
        assertThat(run(Map.of(), "help")).containsSubsequence("--help", "Commands of the launcher:");

        Files.delete(root.resolve("tools/meshctl/target/meshctl-1.2.3-exec.jar"));

        assertThat(run(Map.of(), "help")).startsWith("Usage: mesh COMMAND [OPTIONS]");
    }

    @Test
    void helpWithACommandIsThatCommandsHelp() throws Exception {
        assertThat(run(Map.of(), "help", "mirror", "use")).endsWith("mirror", "use", "--help");
    }

    @Test
    void aNewVerbNeedsNoEditOfTheLauncher() throws Exception {
        assertThat(run(Map.of(), "new-verb")).endsWith("new-verb");
    }

    @Test
    void helpNeedsNoPreparation() throws Exception {
        assertThat(run(Map.of(), "up", "--help")).noneMatch(line -> line.startsWith("preparing"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"openjdk/libexec/openjdk.jdk/Contents/Home", "openjdk@25/libexec"})
    void homebrewsJdkIsFound(String place) throws Exception {
        Path prefix = root.resolve("home brew");
        Path jdk = prefix.resolve("opt").resolve(place);
        Files.createDirectories(jdk.getParent());
        Files.move(root.resolve("jdk"), jdk);
        // As on macOS, the java on the PATH belongs to no JDK.
        Path bin = Files.createDirectory(root.resolve("bin"));
        assertThat(Files.createFile(bin.resolve("java")).toFile().setExecutable(true))
                .isTrue();
        assertThat(run(
                        Map.of("JAVA_HOME", "", "HOMEBREW_PREFIX", prefix.toString(), "PATH", bin + ":/usr/bin:/bin"),
                        "status"))
                .endsWith("status");
    }

    @Test
    void anotherBuildOfTheJdkPreparesAgain() throws Exception {
        Files.createFile(
                Files.createDirectory(root.resolve("tools/meshctl/target/app")).resolve("meshctl-1.2.3.jar"));
        Files.copy(
                root.resolve("jdk/release"),
                Files.createDirectory(root.resolve("node/target/app")).resolve("prepared"));
        assertThat(run(Map.of(), "prepare")).isEmpty();
        Files.writeString(root.resolve("jdk/release"), "JAVA_VERSION=\"25.0.2\"\n");
        assertThat(run(Map.of(), "prepare")).anyMatch(line -> line.startsWith("preparing"));
    }

    @ParameterizedTest
    @CsvSource({"25,69", "25.0.3,69", "25.0.3.1,69", "25.0.4,0", "25.0.10,0"})
    void aReleaseNeedsAJdkThatComparesJarsWithItsCache(String version, int status) throws Exception {
        Files.writeString(root.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        assertThat(new ProcessBuilder(
                                SCRIPT.resolveSibling("packaging/check-jdk").toString(), root.toString())
                        .start()
                        .waitFor())
                .isEqualTo(status);
    }

    /** Has the JDK hand this script over as the node. */
    private Process up(String node, String argument) throws Exception {
        Path line = Files.writeString(
                root.resolve("line"), LauncherPipe.line(new ProcessBuilder("sh", "-c", node, argument)));
        Files.writeString(root.resolve("jdk/bin/java"), """
      #!/bin/sh
      for word; do
        case $word in
          -Dlauncher.pipe=*) cat "$LINE" >"${word#*=}" ;;
          -Dlauncher.node-status=*) echo explained; exit "${word#*=}" ;;
        esac
      done
      """);
        return start(Map.of("LINE", line.toString()), "ctl", "up");
    }

    @Test
    void theNodeGetsArgumentsAndInputUnchangedAndItsFailureIsExplained() throws Exception {
        String odd = "it's \"$HOME\" `x` \\ *\nsecond";
        Process up = up("printf '%s\\n' \"$0\"; cat; exit 3", odd);
        try (var input = up.outputWriter()) {
            input.write("input\n");
        }
        assertThat(up.getInputStream()).hasContent(odd + "\ninput\nexplained\n");
        assertThat(up.waitFor()).isEqualTo(3);
    }

    @Test
    void theLauncherStopsItsNodeBeforeItEnds() throws Exception {
        Process up = up("trap 'echo stopped; exit' TERM; echo $PPID; for i in $(seq 600); do sleep 0.1; done", "node");
        assertThat(up.inputReader().readLine()).isEqualTo(String.valueOf(up.pid()));
        up.toHandle().destroy();
        assertThat(up.waitFor()).isEqualTo(143);
        assertThat(up.inputReader().lines()).containsExactly("stopped");
    }

    private Map<String, String> withMaven(String script) throws IOException {
        Path maven = Files.writeString(root.resolve("jdk/bin/mvn"), "#!/bin/sh\n" + script);
        assertThat(maven.toFile().setExecutable(true)).isTrue();
        return Map.of("PATH", maven.getParent() + ":/usr/bin:/bin");
    }

    @Test
    void aBuildShowsEachModuleAtOnceAndItsErrorAtTheEnd() throws Exception {
        Process build = start(withMaven("""
                echo '[INFO] Building Mesh onion 1.2.3        [4/38]'
                read -r line
                echo '[ERROR] a symbol is missing'
                exit 1
                """), "build");
        try (var _ = build.getOutputStream()) {
            assertThat(build.inputReader().lines().limit(2)).endsWith("  [1/38] Mesh onion");
        }
        assertThat(build.inputReader().lines()).startsWith("[ERROR] a symbol is missing");
        assertThat(build.waitFor()).isEqualTo(70);
    }

    @Test
    void briefCachesServeAStartUntilPrepareRecordsTheFullOnes() throws Exception {
        Files.createFile(
                Files.createDirectory(root.resolve("tools/meshctl/target/app")).resolve("meshctl-1.2.3.jar"));
        Path app = Files.createDirectory(root.resolve("node/target/app"));
        Files.createFile(app.resolve("brief"));
        Files.copy(root.resolve("jdk/release"), app.resolve("prepared"));

        assertThat(run(Map.of(), "up")).noneMatch(line -> line.startsWith("preparing"));
        assertThat(run(Map.of(), "prepare")).anyMatch(line -> line.startsWith("prepared in"));
        assertThat(run(Map.of(), "prepare")).isEmpty();
    }
}
