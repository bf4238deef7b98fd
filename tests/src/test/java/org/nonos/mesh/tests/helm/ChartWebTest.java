package org.nonos.mesh.tests.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChartWebTest {
    @TempDir
    Path folder;

    private Path values(String yaml) throws IOException {
        return Files.writeString(folder.resolve("values.yaml"), yaml);
    }

    @Test
    void theIngressLeadsWithTlsToTheListenerOfTheFirstNode() throws IOException {
        var objects =
                MeshChart.render(values("web: {host: files.example, contact: abuse@example.org, tlsSecret: files}"));
        var ingress = ((Ingress) StrictKubernetes.parse(MeshChart.only(objects, "Ingress"))).getSpec();
        var backend = ingress.getRules()
                .getFirst()
                .getHttp()
                .getPaths()
                .getFirst()
                .getBackend()
                .getService();
        StatefulSet set = (StatefulSet) StrictKubernetes.parse(MeshChart.only(objects, "StatefulSet"));

        assertThat(ingress.getTls().getFirst().getSecretName()).isEqualTo("files");
        assertThat(objects.stream()
                        .map(StrictKubernetes::parse)
                        .filter(Service.class::isInstance)
                        .map(Service.class::cast))
                .filteredOn(it -> it.getMetadata().getName().equals(backend.getName()))
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.getSpec().getSelector()).containsValue("blue-sovereign-mesh-0");
                    assertThat(it.getSpec().getPorts())
                            .map(port ->
                                    port.getName() + " " + port.getTargetPort().getStrVal())
                            .containsExactly(backend.getPort().getName() + " web");
                });
        assertThat(set.getSpec().getTemplate().getSpec().getContainers())
                .filteredOn(it -> it.getName().equals("gateway"))
                .singleElement()
                .satisfies(gateway -> {
                    assertThat(gateway.getPorts())
                            .map(it -> it.getName() + " " + it.getContainerPort())
                            .contains("web 8650");
                    assertThat(gateway.getEnv())
                            .map(it -> it.getName() + "=" + it.getValue())
                            .contains(
                                    "WEB_BLUE_SOVEREIGN_MESH_0=https://files.example",
                                    "MESH_GATEWAY_WEB_URL=${WEB_$(POD_NAME):}");
                });
        assertThat(MeshChart.only(objects, "NetworkPolicy").toString()).contains("8650");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{web: null}"})
    void itIsOffByDefault(String yaml) throws IOException {
        assertThat(MeshChart.render(values(yaml)).toString()).doesNotContain("8650", "MESH_GATEWAY_WEB");
    }

    @Test
    void itNeedsAContactAndAHostOfItsOwn() {
        assertThatThrownBy(() -> MeshChart.render(values("web: {host: a.example}")))
                .hasMessageContaining("web.contact");
        assertThatThrownBy(() -> MeshChart.render(
                        values("{web: {host: a.example, contact: me}, ingress: {host: a.example, tlsSecret: tls}}")))
                .hasMessageContaining("must differ");
    }
}
