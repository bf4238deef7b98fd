package org.nonos.mesh.platform.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.platform.process.Programs;
import org.w3c.dom.NodeList;

/** The real supervisor and a script as its node; launchctl and reg.exe are played. tests/windows has Wine's registry. */
@Tag("slow")
class SupervisedServiceTest {
    @TempDir
    Path temporary;

    private Path home;
    private String listed = "";
    private String imported = "";

    @BeforeEach
    void createHome() throws IOException {
        home = Files.createDirectory(temporary.resolve("R&D <1>"));
    }

    private Launch launch(String script) throws IOException {
        return new Launch(
                Files.writeString(
                        home.resolve("mesh"),
                        "[ $1 = up ] || exec sh '" + Path.of("../../mesh").toRealPath() + "' \"$@\"\n"
                                + "cd \"$MESH_DATA_DIR\" || exit 2\n" + script),
                home,
                Path.of(System.getProperty("java.home")));
    }

    private Programs.Result play(List<String> command) throws IOException {
        switch (command.get(1)) {
            case "import" -> imported = Files.readString(Path.of(command.getLast()), StandardCharsets.UTF_16);
            case "bootstrap" -> new ProcessBuilder(programArguments(Path.of(command.getLast()))).start();
            default -> {}
        }
        return new Programs.Result(0, listed);
    }

    private static List<String> programArguments(Path plist) throws IOException {
        try {
            NodeList words = DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(Files.newInputStream(plist))
                    .getElementsByTagName("array")
                    .item(0)
                    .getChildNodes();
            return IntStream.range(0, words.getLength())
                    .mapToObj(i -> words.item(i).getTextContent())
                    .toList();
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    private void installDisableAndRemove(UserService service, String disabled) throws Exception {
        try {
            service.install(
                    launch("trap 'touch stopped; exit' TERM; echo \"$1\"; for i in $(seq 600); do sleep 0.1; done"));
            while (!service.recentLog().contains("up")) {
                Thread.sleep(20);
            }
            assertThat(service.find()).contains(new UserService.Installed(home, true, true));
            listed = disabled;
            assertThat(service.find()).contains(new UserService.Installed(home, false, true));
        } finally {
            service.remove();
        }
        assertThat(home.resolve("stopped")).exists();
        assertThat(service.find()).isEmpty();
    }

    @Test
    void aLaunchAgentRunsTheNodeUntilItIsRemoved() throws Exception {
        installDisableAndRemove(new LaunchAgent(home, this::play), "\t\"org.nonos.mesh\" => disabled\n");
        assertThat(home.resolve("Library/LaunchAgents")).isEmptyDirectory();
    }

    @Test
    void aRunEntryRunsTheNodeUntilItIsRemoved() throws Exception {
        installDisableAndRemove(
                new WindowsRunEntry(home.resolve("service"), this::play), "SovereignMesh    REG_BINARY    03000000");
        assertThat(imported).contains("CurrentVersion\\Run]\r\n\"SovereignMesh\"=-");
    }

    @Test
    void aCrashIsFollowedByARestartAndAWrongSettingIsNot() throws Exception {
        ServiceFolder folder = new ServiceFolder(home.resolve("service"));
        folder.write(launch("echo >>starts; mkdir crashed && exit 70; exit 78"));
        new Supervisor(folder, Duration.ZERO).run();
        assertThat(home.resolve("starts")).hasSize(2);
        assertThat(folder.nodeRuns()).isFalse();
    }

    @Test
    void aRemovedJavaIsReported() throws IOException {
        LaunchAgent agent = new LaunchAgent(home, this::play);
        agent.folder.write(launch(""));
        assertThat(agent.missingJava()).isEmpty();
        agent.folder.write(new Launch(home.resolve("mesh"), home, home.resolve("jre-25.0.1")));
        assertThat(agent.missingJava()).contains(home.resolve("jre-25.0.1"));
    }

    @Test
    void theLogIsBounded() {
        new ServiceLog(home.resolve("log")).copy(new ByteArrayInputStream(new byte[2 * ServiceLog.MAX_BYTES + 1]));
        assertThat(home.resolve("log")).hasSize(1);
        assertThat(home.resolve("log.1")).hasSize(ServiceLog.MAX_BYTES);
    }
}
