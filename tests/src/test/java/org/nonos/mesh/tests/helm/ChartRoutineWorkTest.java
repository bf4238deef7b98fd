package org.nonos.mesh.tests.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.tests.helm.MeshChart.asMaps;
import static org.nonos.mesh.tests.helm.MeshChart.at;
import static org.nonos.mesh.tests.helm.MeshChart.ofKind;
import static org.nonos.mesh.tests.helm.MeshChart.only;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what the chart provides for scaling and for changing settings. */
class ChartRoutineWorkTest {
    @TempDir
    Path folder;

    private List<Map<String, Object>> render(String values) throws IOException {
        return MeshChart.render(Files.writeString(folder.resolve("values.yaml"), values));
    }

    private static PodSpec pod(List<Map<String, Object>> objects) {
        return ((StatefulSet) StrictKubernetes.parse(only(objects, "StatefulSet")))
                .getSpec()
                .getTemplate()
                .getSpec();
    }

    @Test
    void onlyTheGatewayMayReadTheScaleAndNothingElse() throws IOException {
        List<Map<String, Object>> objects = render("{}");

        assertThat(asMaps(only(objects, "Role").get("rules")))
                .containsExactly(Map.of(
                        "apiGroups", List.of("apps"),
                        "resources", List.of("statefulsets/scale"),
                        "resourceNames", List.of(MeshChart.FULL_NAME),
                        "verbs", List.of("get")));
        assertThat(at(only(objects, "RoleBinding"), "subjects", 0, "name"))
                .isEqualTo(pod(objects).getServiceAccountName());
        assertThat(pod(objects).getContainers())
                .filteredOn(it -> it.getVolumeMounts().stream()
                        .anyMatch(mount -> mount.getName().equals("scale")))
                .map(Container::getName)
                .containsExactly("gateway");
    }

    @ParameterizedTest
    @ValueSource(strings = {"serviceAccount: {readScale: false}", "serviceAccount: {create: false, name: admin}"})
    void noTokenIsMountedOnRequestOrForAnotherAccount(String values) throws IOException {
        List<Map<String, Object>> objects = render(values);

        assertThat(ofKind(objects, "Role")).isEmpty();
        assertThat(pod(objects).getVolumes()).allMatch(it -> it.getProjected() == null);
        assertThat(pod(objects).getContainers())
                .flatMap(Container::getEnv)
                .noneMatch(it -> it.getName().contains("REPLICA"));
    }

    @Test
    void moreReplicasAndOtherEndpointsRestartNoPod() throws IOException {
        assertThat(pod(render(
                        "{replicas: 4, externalLinks: {enabled: true, count: 9, endpoints: [b.example, c.example]}}")))
                .isEqualTo(pod(render("{replicas: 2, externalLinks: {enabled: true, endpoints: [a.example]}}")));
    }

    @Test
    void podsThatKubectlWillAddCanHaveTheirServicesAlready() throws IOException {
        assertThat(ofKind(render("{replicas: 1, externalLinks: {enabled: true, count: 3}}"), "Service"))
                .map(it -> at(it, "metadata", "name").toString().replace(MeshChart.FULL_NAME, "mesh"))
                .filteredOn(it -> it.contains("-node-"))
                .containsExactlyInAnyOrder("mesh-node-0", "mesh-node-1", "mesh-node-2");
    }

    /** This binding of Helm renders no hooks, so the check is rendered from a copy in which it is none. */
    @ParameterizedTest
    @ValueSource(strings = {"everything", "adapted"})
    void theCheckBeforeAnUpgradeHasTheImagesSettingsAndSecretsOfTheNextStart(String valuesName) throws IOException {
        List<Map<String, Object>> objects = MeshChart.objects(MeshChart.template(MeshChart.altered(
                        folder, "helm.sh/hook", "hook", "templates/check.yaml", "templates/statefulset.yaml"))
                .withValuesFile(MeshChart.values(valuesName))
                .set("checkSettings", true)
                .call());
        PodSpec check = ((Pod) StrictKubernetes.parse(only(objects, "Pod"))).getSpec();

        assertThat(check.getContainers())
                .hasSize(6)
                .zipSatisfy(pod(objects).getContainers().subList(0, 6), (checking, node) -> {
                    assertThat(checking.getArgs()).containsExactly("check-settings");
                    assertThat(checking.getImage()).isEqualTo(node.getImage());
                    assertThat(checking.getEnvFrom()).isEqualTo(node.getEnvFrom());
                    assertThat(checking.getEnv())
                            .containsAll(node.getEnv().stream()
                                    .filter(it -> !it.getName().equals("POD_NAME"))
                                    .toList());
                    assertThat(checking.getVolumeMounts())
                            .isEqualTo(node.getVolumeMounts().stream()
                                    .filter(it -> !it.getName().equals("scale"))
                                    .toList())
                            .allMatch(mount -> check.getVolumes().stream()
                                    .anyMatch(it -> it.getName().equals(mount.getName())));
                });
    }
}
