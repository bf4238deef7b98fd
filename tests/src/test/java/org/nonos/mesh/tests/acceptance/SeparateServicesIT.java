package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.ctl.run.FreePorts;
import org.nonos.mesh.protocol.layer.Layer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The gateway and trust run as processes with JSON logs and without export. They find each other in a hosts file, where the
 * other four layers are missing as stopped containers are. Only Linux has the second loopback address that this needs.
 */
@EnabledOnOs(OS.LINUX)
class SeparateServicesIT {

    private static final Path ROOT = Path.of("").toAbsolutePath().getParent();

    @TempDir
    Path home;

    private final Map<Layer, Process> processes = new EnumMap<>(Layer.class);
    private final Map<Layer, Integer> ports = new EnumMap<>(Layer.class);
    private int adminPort;

    @BeforeEach
    void prepare() throws IOException {
        // These JVMs would cache an address for ever, so a service finds a new one only if it shortens the cache
        // itself.
        Files.writeString(home.resolve("security"), "networkaddress.cache.ttl=-1\n");
        Files.writeString(home.resolve("settings"), "");
        adminPort = FreePorts.tcp();
        for (Layer layer : Layer.values()) {
            ports.put(layer, FreePorts.tcp());
        }
    }

    @AfterEach
    void stop() {
        processes.values().forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void aServiceChangesItsLogLevelAndIsFoundAgainAtANewAddress() throws Exception {
        startTrust("127.0.0.1");
        start(
                Layer.GATEWAY,
                "--mesh.gateway.loopback=true",
                "--mesh.gateway.socks-port=0",
                "--mesh.gateway.admin-port=" + adminPort,
                "--mesh.gateway.link-port=" + FreePorts.tcp(),
                "--mesh.gateway.beacon-port=" + FreePorts.udp());
        awaitLine(Layer.GATEWAY, "Started ");
        await().atMost(TestMesh.LIMIT).until(() -> setLevel("trust", "debug").status() == 204);

        String trace = setLevel("trust", "debug").traceId();
        assertThat(lines(Layer.TRUST, trace))
                .singleElement()
                .satisfies(line -> assertThat(JsonMapper.shared()
                                .readTree(line)
                                .path("traceId")
                                .asString())
                        .isEqualTo(trace));
        assertThat(lines(Layer.GATEWAY, trace)).isEmpty();
        RawHttp.Answer all = setLevel("all", "info");
        assertThat(all.status()).isEqualTo(503);
        assertThat(all.text()).contains("discovery, routing, gossip, state.");
        assertThat(lines(Layer.TRUST, setLevel("trust", "info").traceId())).isEmpty();

        assertSettingsCoverBothServices();

        int earlier = lines(Layer.GATEWAY, "The trust layer at").size();
        processes.get(Layer.TRUST).destroyForcibly().waitFor();
        startTrust("127.0.0.2");
        await().atMost(TestMesh.LIMIT)
                .untilAsserted(() -> assertThat(lines(Layer.GATEWAY, "The trust layer at").stream()
                                .skip(earlier))
                        .satisfiesExactly(
                                line -> assertThat(line).contains("cannot be reached"),
                                line -> assertThat(line).contains("reachable again")));
        assertThat(setLevel("trust", "info").status()).isEqualTo(204);
        assertThat(lines(Layer.GATEWAY, "")).allMatch(line -> line.startsWith("{") && !line.contains("stack_trace"));
    }

    @Test
    void aFailedStartIsOneJsonLine() throws Exception {
        Process trust = start(Layer.TRUST, "--mesh.tracing.endpiont=x");

        assertThat(trust.waitFor(TestMesh.LIMIT)).isTrue();
        assertThat(trust.exitValue()).isEqualTo(78);
        assertThat(lines(Layer.TRUST, "")).hasSize(1);
        JsonNode line = JsonMapper.shared().readTree(lines(Layer.TRUST, "").getFirst());
        assertThat(line.at("/log/level").asString()).isEqualTo("ERROR");
        assertThat(line.path("message").asString()).contains("mesh.tracing.endpoint");
    }

    @Test
    void aServiceChecksItsNextStartAndExits() throws Exception {
        Process good = start(Layer.STATE, "check-settings");
        Process bad = start(Layer.GATEWAY, "check-settings", "--mesh.realm-key-file=" + home.resolve("lost-key"));

        assertThat(good.waitFor(TestMesh.LIMIT) && bad.waitFor(TestMesh.LIMIT)).isTrue();
        assertThat(lines(Layer.STATE, "")).containsExactly("the settings of state are good");
        assertThat(good.exitValue()).isZero();
        assertThat(lines(Layer.GATEWAY, "lost-key")).singleElement().asString().contains("does not exist");
        assertThat(bad.exitValue()).isEqualTo(78);
        assertThat(home.resolve("node")).doesNotExist();
    }

    private void assertSettingsCoverBothServices() throws IOException {
        Path node = home.resolve("node");
        Typed shown = Typed.mesh(node, "config", "show");
        assertThat(shown.out())
                .contains("mesh.local.host=127.0.0.1", "mesh.local.port=" + ports.get(Layer.TRUST) + " # trust");
        assertThat(shown.err()).contains("discovery, routing, gossip, state");

        Files.writeString(home.resolve("settings"), "mesh.trust.limits.max-statments=9\n");
        Typed checked = Typed.mesh(node, "config", "check", "--running");
        Files.writeString(home.resolve("settings"), "");
        assertThat(checked.refused())
                .contains(
                        "line 1", "did you mean mesh.trust.limits.max-statements", "the service state does not answer");
    }

    private RawHttp.Answer setLevel(String layer, String level) throws IOException {
        return new RawHttp(URI.create("http://127.0.0.1:" + adminPort), home.resolve("node"))
                .call("PUT", "log-levels/" + layer, "application/json", "{\"level\":\"" + level + "\"}");
    }

    private void startTrust(String address) throws IOException {
        Files.writeString(home.resolve("hosts"), "127.0.0.1 localhost gateway\n" + address + " trust\n");
        start(Layer.TRUST, "--mesh.local.host=" + address, "--server.port=0");
    }

    private Process start(Layer layer, String... settings) throws IOException {
        String service = layer.id() + "-service";
        String jar = Path.of(System.getProperty("mesh.node-jar"))
                .getFileName()
                .toString()
                .replace("mesh-node", service);
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@" + ROOT.resolve("docker/access-options"),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djava.security.properties=" + home.resolve("security"),
                "-Djdk.net.hosts.file=" + home.resolve("hosts"),
                "-jar",
                ROOT.resolve(service).resolve("target").resolve(jar).toString(),
                "--logging.structured.format.console=ecs",
                "--mesh.data-dir=" + home.resolve("node"),
                "--mesh.realm=separate-" + adminPort,
                "--mesh.settings-file=" + home.resolve("settings"),
                "--mesh.local.port=" + ports.get(layer)));
        ports.forEach(
                (other, port) -> command.add("--mesh.local.targets." + other.id() + "=" + other.id() + ":" + port));
        command.addAll(List.of(settings));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve(layer.id()).toFile());
        // The JVM would announce these variables in plain text.
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
        processes.put(layer, builder.start());
        return processes.get(layer);
    }

    private void awaitLine(Layer layer, String words) throws IOException {
        await().atMost(TestMesh.LIMIT)
                .until(() ->
                        !processes.get(layer).isAlive() || !lines(layer, words).isEmpty());
        assertThat(home.resolve(layer.id())).content().contains(words);
    }

    private List<String> lines(Layer layer, String words) throws IOException {
        return Files.readAllLines(home.resolve(layer.id())).stream()
                .filter(line -> line.contains(words))
                .toList();
    }
}
