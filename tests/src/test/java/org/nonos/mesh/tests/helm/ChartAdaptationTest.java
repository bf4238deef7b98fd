package org.nonos.mesh.tests.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.nonos.mesh.tests.helm.MeshChart.asMaps;
import static org.nonos.mesh.tests.helm.MeshChart.at;
import static org.nonos.mesh.tests.helm.MeshChart.only;

import com.marcnuri.helm.Helm;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** The values with which operators fit the chart into their own clusters. */
class ChartAdaptationTest {
    private static final List<Map<String, Object>> ADAPTED = MeshChart.render(MeshChart.values("adapted"));

    @TempDir
    Path folder;

    private List<Map<String, Object>> render(String yaml) throws IOException {
        return MeshChart.render(Files.writeString(folder.resolve("values.yaml"), yaml));
    }

    private static PodSpec pod(List<Map<String, Object>> objects) {
        return ((StatefulSet) StrictKubernetes.parse(only(objects, "StatefulSet")))
                .getSpec()
                .getTemplate()
                .getSpec();
    }

    private static Container container(List<Map<String, Object>> objects, String name) {
        return pod(objects).getContainers().stream()
                .filter(it -> it.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> variables(List<Map<String, Object>> objects, String name) {
        return container(objects, name).getEnv().stream()
                .map(it -> it.getName() + "=" + it.getValue())
                .toList();
    }

    @Test
    void extraContainersAndVolumesJoinThePod() {
        assertThat(pod(ADAPTED).getInitContainers()).map(Container::getName).containsExactly("volume", "page");
        assertThat(pod(ADAPTED).getVolumes()).anyMatch(it -> it.getName().equals("site"));
        assertThat(containersThatMount("site")).containsExactly("gateway", "site");
    }

    private static List<String> containersThatMount(String volume) {
        return pod(ADAPTED).getContainers().stream()
                .filter(it -> it.getVolumeMounts().stream()
                        .anyMatch(mount -> mount.getName().equals(volume)))
                .map(Container::getName)
                .toList();
    }

    @Test
    void anExtraVariableReplacesOneOfTheSameNameAndNeverReachesTheRuntime() {
        assertThat(variables(ADAPTED, "gateway"))
                .contains("TZ=Europe/Vienna", "MESH_REALM=null")
                .doesNotContain("TZ=UTC", "MESH_REALM=nonos");
        assertThat(variables(ADAPTED, "state")).contains("TZ=UTC");
        assertThat(container(ADAPTED, "state").getEnvFrom()).hasSize(1);
        assertThat(variables(ADAPTED, "runtime")).isEmpty();
    }

    @Test
    void onlyTheGatewaySeesTheTokensAndOneKindMayBeLeftOut() throws IOException {
        assertThat(containersThatMount("tokens")).containsExactly("gateway");
        assertThat(variables(ADAPTED, "gateway")).contains("MESH_GATEWAY_ADMINTOKENFILE=/run/secrets/tokens/admin");
        assertThat(variables(render("tokens: {existingSecret: shared, adminKey: ''}"), "gateway"))
                .contains("MESH_GATEWAY_READTOKENFILE=/run/secrets/tokens/read")
                .noneMatch(it -> it.contains("ADMINTOKEN"));
    }

    @Test
    void idsCanBeChosenOrLeftToTheCluster() throws IOException {
        var assigned = render(
                "{podSecurityContext: {runAsUser: null, runAsGroup: null, fsGroup: null}, securityContext: {readOnlyRootFilesystem: false}}");

        assertThat(pod(ADAPTED).getSecurityContext().getRunAsUser()).isEqualTo(1_000_680_000L);
        assertThat(pod(assigned).getSecurityContext().getRunAsUser()).isNull();
        assertThat(pod(assigned).getSecurityContext().getFsGroupChangePolicy()).isEqualTo("OnRootMismatch");
        assertThat(pod(assigned).getContainers())
                .map(Container::getSecurityContext)
                .noneMatch(it -> it.getReadOnlyRootFilesystem() || it.getAllowPrivilegeEscalation());
    }

    @Test
    void theValuesOfAnEarlierChartGiveTheDefaultPod() throws IOException {
        assertThat(
                        pod(
                                render(
                                        "{podSecurityContext: null, securityContext: null, tokens: null, extraEnv: null, extraEnvFrom: null, image: {digests: null}}")))
                .isEqualTo(pod(render("{}")));
    }

    @Test
    void nodePortsAndTheUpdateStrategyArePassedOn() {
        assertThat(MeshChart.ofKind(ADAPTED, "Service"))
                .map(it -> at(it, "metadata", "name") + " " + at(it, "spec", "ports", 0, "nodePort"))
                .contains(
                        "blue-sovereign-mesh 30640",
                        "blue-sovereign-mesh-node-0 30511",
                        "blue-sovereign-mesh-node-1 null");
        assertThat(at(only(ADAPTED, "StatefulSet"), "spec", "updateStrategy", "rollingUpdate", "partition"))
                .isEqualTo(1);
    }

    @Test
    void theGatewaysDigestAlsoPinsTheRuntime() throws IOException {
        String digest = "sha256:" + "a".repeat(64);

        assertThat(pod(render("image: {digests: {gateway: '" + digest + "'}}")).getContainers())
                .filteredOn(it -> it.getImage().endsWith("@" + digest))
                .map(Container::getName)
                .containsExactly("gateway", "runtime");
    }

    @Test
    void monitoringTakesRelabelingsAndTheManualsAddress() throws IOException {
        var objects = render("""
                serviceMonitor:
                  enabled: true
                  rules: true
                  manualUrl: https://git.example/docs/
                  relabelings: [{targetLabel: team, replacement: mesh}]
                  metricRelabelings: [{action: labeldrop, regex: id}]
                """);

        assertThat(asMaps(at(only(objects, "ServiceMonitor"), "spec", "endpoints")))
                .hasSize(6)
                .allSatisfy(endpoint -> {
                    assertThat(asMaps(endpoint.get("relabelings")))
                            .map(it -> it.get("targetLabel"))
                            .containsExactly("service", "node", "application", "team");
                    assertThat(at(endpoint, "metricRelabelings", 0, "regex")).isEqualTo("id");
                });
        assertThat(only(objects, "PrometheusRule").toString())
                .contains("`https://git.example/docs`")
                .doesNotContain("`docs`");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                | true
            {networkPolicy: {enabled: false}} | false
            {service: {type: LoadBalancer, encryptedElsewhere: true}} | false
            {ingress: {host: a.example, encryptedElsewhere: true}}    | true
            """)
    void theNodeWarnsOfAnAdminApiThatTheChartDoesNotProtect(String values, boolean trusted) throws IOException {
        assertThat(variables(render(values), "gateway").contains("MESH_GATEWAY_ADMINNETWORKTRUSTED=true"))
                .isEqualTo(trusted);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {ingress: {host: a.example}}                              | ingress.encryptedElsewhere
            {ingress: {host: a.example, parentRefs: [name: public]}}  | ingress.encryptedElsewhere
            {service: {type: NodePort}}                               | service.encryptedElsewhere
            {service: {type: LoadBalancer}}                           | service.encryptedElsewhere
            """)
    void noRouteLeadsToTheAdminApiInClear(String values, String remedy) {
        assertThatThrownBy(() -> render(values)).hasMessageContainingAll("in clear", remedy);
    }

    @Test
    void theAdminIngressKeepsNoLogAndHidesTheMetrics() throws IOException {
        var objects = render(
                "ingress: {host: a.example, tlsSecret: tls, annotations: {nginx.ingress.kubernetes.io/proxy-body-size: 9m}}");
        var ingress = only(objects, "Ingress");

        assertThat(MeshChart.asMap(at(ingress, "metadata", "annotations")))
                .containsEntry("nginx.ingress.kubernetes.io/enable-access-log", "false")
                .containsEntry("nginx.ingress.kubernetes.io/proxy-body-size", "9m");
        List<String> paths = MeshChart.asMaps(at(ingress, "spec", "rules", 0, "http", "paths")).stream()
                .filter(it -> !it.get("pathType").equals("Exact"))
                .map(it -> (String) it.get("path"))
                .toList();
        assertThat(paths).noneMatch("/actuator/prometheus"::startsWith);
        try (Stream<Path> page =
                Files.list(MeshChart.FOLDER.resolve("../../gateway-service/rest/src/main/resources/static"))) {
            assertThat(paths).containsAll(page.map(it -> "/" + it.getFileName()).toList());
        }
    }

    @Test
    void gatewaysGetRoutesInsteadOfIngresses() throws IOException {
        var objects = render("""
                ingress: {host: a.example, encryptedElsewhere: true, parentRefs: [name: public]}
                web: {host: b.example, contact: me, parentRefs: [{name: public, sectionName: https}]}
                follows:
                  existingSecret: links
                  entries:
                    - {name: stable.shop, action: start, listen: 8080, service: {sessionAffinity: ClientIP},
                       ingress: {host: c.example, parentRefs: [{name: public, namespace: edge}]}}
                """);

        assertThat(objects)
                .map(StrictKubernetes::parse)
                .noneMatch(it -> it.getKind().equals("Ingress"));
        assertThat(objects)
                .filteredOn(it -> it.get("kind").equals("HTTPRoute"))
                .map(it -> at(it, "spec", "hostnames", 0) + ":" + at(it, "spec", "rules", 0, "backendRefs", 0, "port"))
                .containsExactlyInAnyOrder("a.example:8640", "b.example:8650", "c.example:80");
        assertThat(objects)
                .anyMatch(it -> it.get("kind").equals("Service")
                        && "ClientIP".equals(MeshChart.asMap(at(it, "spec")).get("sessionAffinity")));
        assertThatThrownBy(() -> render("ingress: {host: a.example, tlsSecret: tls, parentRefs: [name: public]}"))
                .hasMessageContaining("remove className and tlsSecret");
    }

    @ParameterizedTest
    @CsvSource({"'', true", "'httpRoutes: null', true", "'httpRoutes: {timeouts: false}', false"})
    void everyRuleSwitchesTheTimeoutOffUnlessTheGatewayLacksTheField(String values, boolean present)
            throws IOException {
        var objects = render("""
                ingress: {host: a.example, encryptedElsewhere: true, parentRefs: [name: public]}
                web: {host: b.example, contact: me, parentRefs: [name: public]}
                follows:
                  existingSecret: links
                  entries: [{name: stable.shop, action: start, listen: 8080, ingress: {host: c.example, parentRefs: [name: public]}}]
                """ + values);

        assertThat(MeshChart.ofKind(objects, "HTTPRoute"))
                .hasSize(3)
                .flatMap(it -> asMaps(at(it, "spec", "rules")))
                .allSatisfy(
                        rule -> assertThat(rule.get("timeouts")).isEqualTo(present ? Map.of("request", "0s") : null));
    }

    @Test
    void egressMayGoToPodsAndToAddresses() throws IOException {
        var objects =
                render("networkPolicy: {egressTo: [{cidr: 10.0.0.0/8}, {podSelector: {matchLabels: {app: jaeger}}}]}");

        assertThat(at(only(objects, "NetworkPolicy"), "spec", "egress", 2, "to"))
                .isEqualTo(List.of(
                        Map.of("ipBlock", Map.of("cidr", "10.0.0.0/8")),
                        Map.of("podSelector", Map.of("matchLabels", Map.of("app", "jaeger")))));
    }

    @Test
    void theDashboardsAreCompactAndUnchanged() throws IOException {
        var data = MeshChart.asMap(at(only(render("serviceMonitor: {dashboards: true}"), "ConfigMap"), "data"));
        JsonMapper json = JsonMapper.shared();

        assertThat(json.writeValueAsBytes(data).length).isLessThan(200_000);
        assertThat(json.readTree((String) data.get("sovereign-mesh-fleet.json")))
                .isEqualTo(json.readTree(MeshChart.FOLDER.resolve("files/dashboards/fleet.json")));
    }

    @Test
    void theWebIngressKeepsNoAccessLog() throws IOException {
        var objects = render("web: {host: a.example, contact: me, proxies: 2, annotations: {team: mesh}}");

        assertThat(at(only(objects, "Ingress"), "metadata", "annotations"))
                .isEqualTo(Map.of(
                        "nginx.ingress.kubernetes.io/enable-access-log",
                        "false",
                        "traefik.ingress.kubernetes.io/router.observability.accesslogs",
                        "false",
                        "team",
                        "mesh"));
        assertThat(variables(objects, "gateway")).contains("MESH_GATEWAY_WEB_PROXIES=2");
    }

    @Test
    void itWorksAsASubchart() throws IOException {
        Files.writeString(folder.resolve("Chart.yaml"), """
                apiVersion: v2
                name: shop
                version: 1.0.0
                dependencies: [{name: sovereign-mesh, version: ">0.0.0-0", alias: meshNodes, condition: meshNodes.enabled}]
                """);
        Files.writeString(
                folder.resolve("values.yaml"),
                "{global: {team: shop}, meshNodes: {enabled: true, serviceMonitor: {rules: true}}}");
        MeshChart.helm()
                .packageIt()
                .withDestination(Files.createDirectory(folder.resolve("charts")))
                .call();

        var objects = MeshChart.objects(MeshChart.template(new Helm(folder)).call());

        assertThat(at(only(objects, "StatefulSet"), "metadata", "name")).isEqualTo("blue-meshnodes");
        assertThat(only(objects, "PrometheusRule").toString()).contains("MeshServiceDown");
        assertThat(MeshChart.template(new Helm(folder))
                        .set("meshNodes.enabled", false)
                        .call())
                .isNullOrEmpty();
    }

    @ParameterizedTest
    @CsvSource({"gateway", "discovery", "trust", "routing", "gossip", "state"})
    void everyServiceAnswersAScraperUnderItsNamesInTheCluster(String service) throws IOException {
        assertThat(variables(render("fullnameOverride: m"), service))
                .filteredOn(it -> it.startsWith("MESH_HTTPHOSTS="))
                .singleElement()
                .asString()
                .contains("=m-metrics,", ",*.m-peers,", ".svc.cluster.local");
    }
}
