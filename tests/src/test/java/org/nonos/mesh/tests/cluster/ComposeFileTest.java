package org.nonos.mesh.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/** Promises of docker-compose.yml that hold without a Docker engine. */
class ComposeFileTest {

    private static final Map<String, Object> COMPOSE = load();

    @Test
    void sixServicesAreHardened() {
        for (String name : DockerHere.SERVICES) {
            Map<String, Object> service = service(name);
            assertThat(service).as(name).containsEntry("read_only", true).containsEntry("user", "10001:10001");
            assertThat(service.get("cap_drop")).as(name).isEqualTo(List.of("ALL"));
            assertThat(service.get("security_opt")).as(name).isEqualTo(List.of("no-new-privileges:true"));
            assertThat(service).as(name).containsKeys("mem_limit", "pids_limit", "tmpfs");
            assertThat(service).as(name).doesNotContainKeys("privileged", "cap_add", "network_mode");
            assertThat(map(service.get("depends_on"))).as(name).containsOnlyKeys("files");
        }
    }

    @Test
    void onlyTheGatewayPublishesPortsAndItsAdminPortOnlyOnLoopback() {
        for (String name : DockerHere.SERVICES) {
            assertThat(service(name).containsKey("ports")).as(name).isEqualTo("gateway".equals(name));
        }
        assertThat((List<?>) service("gateway").get("ports"))
                .map(String::valueOf)
                .filteredOn(port -> port.contains("8640") || port.contains("40513"))
                .allMatch(port -> port.startsWith("127.0.0.1:"));
        assertThat((List<?>) service("grafana").get("ports"))
                .map(String::valueOf)
                .allMatch(port -> port.startsWith("127.0.0.1:"));
    }

    @Test
    void noPublishedPortAnswersToAForeignHostName() {
        assertThat(service("prometheus")).doesNotContainKey("ports");
        assertThat(map(service("gateway").get("environment"))).containsEntry("MESH_GATEWAY_CHECKSITEHOSTS", "true");
    }

    @Test
    void grafanaTakesThePasswordThatWasGeneratedForIt() {
        assertThat(map(service("grafana").get("environment")))
                .containsEntry("GF_SECURITY_ADMIN_PASSWORD__FILE", "/run/password/admin")
                .doesNotContainKey("GF_SECURITY_ADMIN_PASSWORD");
        assertThat(service("grafana").get("volumes")).asString().contains("grafana-password:/run/password:ro");
        assertThat(service("files").get("volumes")).asString().contains("grafana-password:/to/grafana-password");
    }

    @Test
    void servicesOtherThanTheGatewayHaveNoWayOut() {
        assertThat(map(map(COMPOSE.get("networks")).get("local"))).containsEntry("internal", true);
        for (String name : DockerHere.SERVICES) {
            if (!"gateway".equals(name)) {
                assertThat(service(name).get("networks")).as(name).isEqualTo(List.of("local"));
            }
        }
    }

    @Test
    void onlyTheGatewayMayWriteTheLocalToken() {
        for (String name : DockerHere.SERVICES) {
            String wanted = "gateway".equals(name) ? "local-token:/run/nonos-mesh" : "local-token:/run/nonos-mesh:ro";
            assertThat((List<?>) service(name).get("volumes"))
                    .map(String::valueOf)
                    .as(name)
                    .contains(wanted);
        }
    }

    @Test
    void observabilityAndTheWebAreProfiles() {
        for (String name : map(COMPOSE.get("services")).keySet()) {
            boolean ours = DockerHere.SERVICES.contains(name) || name.equals("runtime") || name.equals("files");
            assertThat(service(name).get("profiles"))
                    .isEqualTo(
                            ours
                                    ? null
                                    : List.of(Map.of("caddy", "web", "volumes", "tools")
                                            .getOrDefault(name, "observability")));
        }
    }

    @Test
    void oneVariableSwitchesGroth16InTheServicesThatKnowItAndInNoOthers() {
        for (String name : DockerHere.SERVICES) {
            boolean proves = List.of("trust", "gossip", "state").contains(name);
            Map<String, Object> environment = map(service(name).get("environment"));
            assertThat(environment.get("MESH_PROOF_GROTH16_ENABLED"))
                    .as(name)
                    .isEqualTo(proves ? "${MESH_GROTH16:-false}" : null);
            assertThat(environment.get("MESH_PROOF_GROTH16_DEPTH"))
                    .as(name)
                    .isEqualTo(proves ? "${MESH_GROTH16_DEPTH:-20}" : null);
            assertThat(environment).as(name).containsKeys("MESH_REALM", "MESH_LOCAL_MODE");
        }
    }

    @Test
    void theGatewayKnowsThePortThatIsPublishedForItsLinks() {
        Object published = map(service("gateway").get("environment")).get("MESH_GATEWAY_PUBLISHEDPORT");

        assertThat((List<?>) service("gateway").get("ports"))
                .map(String::valueOf)
                .contains(published + ":40511/tcp");
    }

    @Test
    void onlyTheGatewayGetsTheListOfFollows() {
        for (String name : DockerHere.SERVICES) {
            assertThat(map(service(name).get("environment")).get("MESH_GATEWAY_FOLLOWS"))
                    .as(name)
                    .isEqualTo(name.equals("gateway") ? "${MESH_FOLLOWS:-}" : null);
        }
    }

    @Test
    void everySettingFromOutsideIsDocumented() throws IOException {
        String deploy = Files.readString(DockerHere.REPOSITORY.resolve("docs/reference/deployment.md"));
        TreeSet<String> settings = new TreeSet<>();
        Pattern.compile("\\$\\{(MESH_[A-Z0-9_]+)")
                .matcher(Files.readString(DockerHere.REPOSITORY.resolve("docker-compose.yml")))
                .results()
                .forEach(match -> settings.add(match.group(1)));

        assertThat(settings)
                .isNotEmpty()
                .allSatisfy(setting -> assertThat(deploy).contains("`" + setting + "`"));
    }

    private static Map<String, Object> load() {
        LoaderOptions options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        try (Reader reader = Files.newBufferedReader(DockerHere.REPOSITORY.resolve("docker-compose.yml"))) {
            return map(new Yaml(options).load(reader));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, Object> service(String name) {
        return map(map(COMPOSE.get("services")).get(name));
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> map(Object value) {
        return (Map<String, Object>) value;
    }

    @Test
    void capsulesRunWithoutKeysAndNetwork() {
        assertThat(service("runtime"))
                .containsEntry("network_mode", "none")
                .containsEntry("read_only", true)
                .containsEntry("volumes", List.of("runtime:/run/nonos-mesh-runtime"));
    }

    @Test
    void caddyReachesTheWebListenerAndNeitherTheOtherLayersNorTheirData() {
        assertThat(service("caddy"))
                .containsEntry("networks", List.of("peers"))
                .containsEntry("volumes", List.of("./packaging/Caddyfile:/etc/caddy/Caddyfile:ro", "caddy:/data"));
        assertThat(map(service("caddy").get("environment")))
                .containsEntry("MESH_WEB_LISTENER", "gateway:8650")
                .containsEntry(
                        "MESH_WEB_URL",
                        map(service("gateway").get("environment")).get("MESH_GATEWAY_WEB_URL"));
        assertThat(service("gateway").get("ports")).asString().doesNotContain("8650");
    }

    @Test
    void noRegistryIsAskedForOurImages() {
        assertThat(map(COMPOSE.get("services")).keySet())
                .map(ComposeFileTest::service)
                .filteredOn(service -> service.get("image").toString().startsWith("sovereign-mesh/"))
                .isNotEmpty()
                .allSatisfy(service -> assertThat(service).containsEntry("pull_policy", "never"));
    }

    @Test
    void onlyTheGatewayGetsTheSecrets() {
        assertThat(map(COMPOSE.get("services")).keySet())
                .filteredOn(name -> service(name).get("volumes").toString().contains("secrets:"))
                .containsExactlyInAnyOrder("files", "gateway");
        assertThat(service("files")).containsEntry("network_mode", "none");
    }

    @Test
    void onlyContainersThatCanReadAStrictCloneMountItAndNoneWritesToIt() {
        for (String name : map(COMPOSE.get("services")).keySet()) {
            assertThat((List<?>) service(name).get("volumes"))
                    .map(String::valueOf)
                    .filteredOn(volume -> volume.startsWith("."))
                    .allSatisfy(volume -> {
                        assertThat(volume).contains(":ro");
                        assertThat(service(name).get("cap_add")).asString().contains("DAC_OVERRIDE");
                    });
        }
    }

    @Test
    void aBackupReachesNeitherANetworkNorDockersLog() {
        assertThat(service("volumes"))
                .containsEntry("network_mode", "none")
                .containsEntry("logging", Map.of("driver", "none"));
    }
}
