package org.nonos.mesh.tests.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks how the chart hands releases to visitors and sidecars, and how it keeps them from strangers. */
class ChartReleasesTest {
    private static final String SHOP = "{name: stable.shop, action: start, listen: 8080}";
    private static final String APP = "{name: stable.app, action: seed, folder: /releases/app}";

    @TempDir
    Path folder;

    private List<?> objects = List.of();

    @Test
    void aSiteHasAServiceOverAllReadyPods() throws IOException {
        render(SHOP);

        var service = named(Service.class, "m-stable-shop").getSpec();
        assertThat(service.getSelector())
                .isEqualTo(named(StatefulSet.class, "m").getSpec().getSelector().getMatchLabels());
        assertThat(service.getPublishNotReadyAddresses()).isNull();
        assertThat(service.getPorts().getFirst().getPort()).isEqualTo(80);
        assertThat(targetOf("m-stable-shop", "gateway").getContainerPort()).isEqualTo(8080);
        assertThat(variable("MESH_GATEWAY_FOLLOWS")).endsWith(" listen=0.0.0.0:8080");
        assertThat(ruleFor(8080).getFrom()).isEmpty();
        assertThat(all(Ingress.class)).isEmpty();
    }

    @Test
    void anIngressLeadsToTheServiceAndThePolicyAdmitsOnlyItsController() throws IOException {
        render("""
            {name: stable.shop, action: start, listen: 8080, service: {name: shop, type: NodePort, nodePort: 30080},
              ingress: {host: shop.example, tlsSecret: tls}, from: [podSelector: {matchLabels: {app: proxy}}]}""");

        var ingress = named(Ingress.class, "shop").getSpec();
        var backend = ingress.getRules()
                .getFirst()
                .getHttp()
                .getPaths()
                .getFirst()
                .getBackend()
                .getService();
        var port = named(Service.class, backend.getName()).getSpec().getPorts().getFirst();
        assertThat(port.getName()).isEqualTo(backend.getPort().getName());
        assertThat(port.getNodePort()).isEqualTo(30080);
        assertThat(ingress.getTls().getFirst().getHosts()).containsExactly("shop.example");
        assertThat(ruleFor(8080).getFrom())
                .map(it -> it.getPodSelector().getMatchLabels().get("app"))
                .containsExactly("proxy");
    }

    @Test
    void onlyVisitorsWaitForTheFirstVersion() throws IOException {
        render(
                SHOP + "," + APP,
                "ingress: {host: a.example, tlsSecret: tls}",
                "web: {host: b.example, contact: c}",
                "externalLinks: {enabled: true}");

        assertThat(container("gateway").getReadinessProbe().getExec().getCommand())
                .containsExactly("/opt/mesh/healthcheck", "8080", "/releases/app/current");
        assertThat(container("gateway").getLivenessProbe().getHttpGet().getPath())
                .isEqualTo("/livez");
        assertThat(all(Service.class))
                .filteredOn(it -> it.getSpec().getPublishNotReadyAddresses() == null)
                .map(it -> it.getMetadata().getName())
                .containsExactlyInAnyOrder("m-stable-shop");
        assertThat(named(PodDisruptionBudget.class, "m").getSpec().getUnhealthyPodEvictionPolicy())
                .isEqualTo("AlwaysAllow");
    }

    @Test
    void aFollowWithoutPortOrFolderDelaysNeitherStartNorStop() throws IOException {
        render("{name: stable.shop, action: start}");

        assertThat(container("gateway").getReadinessProbe().getHttpGet().getPath())
                .isEqualTo("/readyz");
        assertThat(pod().getContainers()).allMatch(it -> it.getLifecycle() == null);
        assertThat(pod().getVolumes()).map(Volume::getName).doesNotContain("releases", "realm-key");
    }

    @Test
    void metricsCanHaveTheirOwnPortAndHealthCanRequirePeers() throws IOException {
        String manifests = MeshChart.template()
                .set("monitoring.separatePort", true)
                .set("monitoring.minPeers", 2)
                .set("serviceMonitor.enabled", true)
                .call();

        assertThat(manifests)
                .containsPattern("MESH_GATEWAY_METRICSPORT\\s+value: \"8646\"")
                .containsPattern("MESH_GATEWAY_HEALTHMINPEERS\\s+value: \"2\"")
                .containsPattern("name: metrics\\s+containerPort: 8646")
                .containsPattern("name: http-gateway\\s+port: 8646\\s+targetPort: metrics")
                .containsPattern("port: 8641\\s+endPort: 8646");
    }

    @Test
    void onlyTheBackupContainerSeesTheWholeVolume() throws IOException {
        render(SHOP, "persistence: {liveBackup: true}");

        assertThat(pod().getContainers())
                .filteredOn(it -> it.getVolumeMounts().stream()
                        .anyMatch(mount -> mount.getName().equals("data") && mount.getSubPath() == null))
                .containsExactly(container("backup"));
    }

    @Test
    void aDeletedPodFinishesItsRequests() throws IOException {
        render(SHOP);

        assertThat(List.of("gateway", "state", "runtime"))
                .map(it -> String.join(
                        " ", container(it).getLifecycle().getPreStop().getExec().getCommand()))
                .containsExactly("sleep 10", "/opt/mesh/await-closed 8080", "/opt/mesh/await-closed 8080");
        assertThatThrownBy(() -> render(SHOP, "terminationGracePeriodSeconds: 10"))
                .hasMessageContaining("more than follows.drainSeconds");
    }

    @Test
    void aFolderIsOnAVolumeThatTheOperatorCanReplace() throws IOException {
        render(APP);
        assertThat(variable("MESH_GATEWAY_FOLLOWS")).endsWith(" folder=/releases/app");
        assertThat(onlyMountOf("releases").getMountPath()).isEqualTo("/releases");
        assertThat(volume("releases").getEmptyDir()).isNotNull();

        render(APP, "extraVolumes: [{name: releases, emptyDir: {medium: Memory}}]");
        assertThat(volume("releases").getEmptyDir().getMedium()).isEqualTo("Memory");
    }

    @Test
    void aSidecarCanHaveTheVisitors() throws IOException {
        render(
                "{name: stable.app, action: seed, folder: /releases/app, sidecarPort: app}",
                "extraContainers: [{name: app, image: app, ports: [{containerPort: 9000}, {name: app, containerPort: 3000}]}]",
                "networkPolicy: {extraIngress: [ports: [port: 9000]]}");

        assertThat(targetOf("m-stable-app", "app").getContainerPort()).isEqualTo(3000);
        assertThat(container("gateway").getPorts()).map(ContainerPort::getName).doesNotContain("app");
        assertThat(List.of(ruleFor(3000), ruleFor(9000)))
                .allMatch(it -> it.getFrom().isEmpty());
    }

    @Test
    void theRealmKeyIsRequiredAndFollowsItsSecret() throws IOException {
        render("", "realmKey: {existingSecret: ours}");

        VolumeMount mount = onlyMountOf("realm-key");
        var secret = volume("realm-key").getSecret();
        assertThat(mount.getSubPath()).isNull();
        assertThat(secret.getSecretName()).isEqualTo("ours");
        assertThat(secret.getOptional()).isNull();
        assertThat(secret.getItems().getFirst().getKey()).isEqualTo("realm-key");
        assertThat(variable("MESH_REALM_KEY_FILE"))
                .isEqualTo(mount.getMountPath() + "/"
                        + secret.getItems().getFirst().getPath());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        seed, listen: 8081                                  | only seeds
        start, listen: 80                                   | listen
        start, listen: 8080                                 | stable.shop uses it
        start, listen: 8640                                 | the node uses it
        start, listen: 8081, ingress: {host: admin.example} | the admin API uses it
        start, listen: 8081, ingress: {tlsSecret: tls}      | host
        start, listen: 8081, service: {name: m-peers}       | the chart uses it
        start, listen: 8081, service: {name: a.b}           | DNS label
        start, listen: 8081, service: {nodePort: 30080}     | needs service.type
        start, ingress: {host: shop.example}                | need listen or sidecarPort
        seed, folder: /releases/..                          | folder
        seed, folder: /releases/app                         | repeats an earlier folder
        seed, folder: /releases/b, sidecarPort: http        | no container in extraContainers
        """)
    void aMistakeIsReportedWithItsEntry(String options, String cause) {
        assertThatThrownBy(() -> render(
                        SHOP + "," + APP + ", {name: a.blog, action: " + options + "}",
                        "ingress: {host: admin.example, tlsSecret: tls}"))
                .hasMessageFindingMatch("entries.2")
                .hasMessageContaining(cause);
    }

    private void render(String entries, String... lines) throws IOException {
        Path values = Files.writeString(
                folder.resolve("values.yaml"),
                "fullnameOverride: m\nfollows: {existingSecret: links, entries: [" + entries + "]}\n"
                        + String.join("\n", lines));
        String manifests = MeshChart.template()
                .withKubeVersion("v1.27.0")
                .withValuesFile(values)
                .call();
        objects = MeshChart.objects(manifests).stream()
                .map(StrictKubernetes::parse)
                .toList();
    }

    private <T> List<T> all(Class<T> kind) {
        return objects.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private <T extends HasMetadata> T named(Class<T> kind, String name) {
        return only(all(kind), it -> it.getMetadata().getName().equals(name));
    }

    private PodSpec pod() {
        return named(StatefulSet.class, "m").getSpec().getTemplate().getSpec();
    }

    private Container container(String name) {
        return only(pod().getContainers(), it -> it.getName().equals(name));
    }

    private Volume volume(String name) {
        return only(pod().getVolumes(), it -> it.getName().equals(name));
    }

    private String variable(String name) {
        return only(container("gateway").getEnv(), it -> it.getName().equals(name))
                .getValue();
    }

    /** Fails unless the gateway is the only container that mounts the volume. */
    private VolumeMount onlyMountOf(String volume) {
        assertThat(pod().getContainers())
                .flatMap(Container::getVolumeMounts)
                .map(VolumeMount::getName)
                .containsOnlyOnce(volume);
        return only(container("gateway").getVolumeMounts(), it -> it.getName().equals(volume));
    }

    private ContainerPort targetOf(String service, String container) {
        String name = named(Service.class, service)
                .getSpec()
                .getPorts()
                .getFirst()
                .getTargetPort()
                .getStrVal();
        return only(container(container).getPorts(), it -> name.equals(it.getName()));
    }

    private NetworkPolicyIngressRule ruleFor(int port) {
        return only(
                named(NetworkPolicy.class, "m").getSpec().getIngress(),
                it -> it.getPorts().getFirst().getPort().getIntVal() == port);
    }

    private static <T> T only(List<T> items, Predicate<T> wanted) {
        List<T> found = items.stream().filter(wanted).toList();
        assertThat(found).hasSize(1);
        return found.getFirst();
    }
}
