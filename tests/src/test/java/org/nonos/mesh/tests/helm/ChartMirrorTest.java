package org.nonos.mesh.tests.helm;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChartMirrorTest {
    @TempDir
    Path folder;

    private static String claim(StatefulSet set) {
        return set.getSpec()
                .getVolumeClaimTemplates()
                .getFirst()
                .getSpec()
                .getResources()
                .getRequests()
                .get("storage")
                .toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {}                                                          | ''            | 10Gi
        {mirror: null}                                              | ''            | 10Gi
        {mirror: {quota: ""}, persistence: {size: 1500M}}           | ''            | 1500M
        {mirror: {quota: 20GB}}                                     | 20000000000   | 29Gi
        {mirror: {quota: 20Gi}}                                     | 21474836480   | 30Gi
        {mirror: {quota: 20G}}                                      | 20000000000   | 29Gi
        {mirror: {quota: 1.5 TiB}}                                  | 1649267441664 | 1546Gi
        {mirror: {quota: 500mb}, persistence: {size: 2147483648}}   | 500000000     | 3Gi
            {follows: {existingSecret: s, entries: [{name: a.b, action: seed, size: 20GB}]}} | '' | 66Gi
        """)
    void oneValueSetsTheQuotaAndSizesTheVolume(String values, String quotaBytes, String volume) throws IOException {
        Path file = Files.writeString(folder.resolve("values.yaml"), values);
        StatefulSet set = (StatefulSet) StrictKubernetes.parse(MeshChart.only(MeshChart.render(file), "StatefulSet"));

        assertThat(claim(set)).isEqualTo(volume);
        assertThat(set.getSpec().getTemplate().getSpec().getContainers())
                .allSatisfy(container -> assertThat(container.getEnv().stream()
                                .filter(it -> it.getName().equals("MESH_GATEWAY_ZONES_OPENQUOTABYTES"))
                                .map(EnvVar::getValue)
                                .collect(Collectors.joining()))
                        .isEqualTo(container.getName().equals("gateway") ? quotaBytes : ""));
    }

    @Test
    void aPublicAddressMayBeOfAnyKindAndNeedsNoPort() throws IOException {
        Path file = Files.writeString(
                folder.resolve("values.yaml"),
                "externalLinks: {endpoints: [203.0.113.7, '[2001:db8::7]', 'mirror.example:443']}");
        StatefulSet set = (StatefulSet) StrictKubernetes.parse(MeshChart.only(MeshChart.render(file), "StatefulSet"));
        // Where "kubectl exec POD -- mesh" runs.
        String container = set.getSpec()
                .getTemplate()
                .getMetadata()
                .getAnnotations()
                .get("kubectl.kubernetes.io/default-container");

        assertThat(set.getSpec().getTemplate().getSpec().getContainers().stream()
                        .filter(it -> it.getName().equals(container))
                        .flatMap(it -> it.getEnv().stream())
                        .map(it -> it.getName() + "=" + it.getValue()))
                .contains(
                        "MESH_GATEWAY_PUBLICENDPOINTFILE=/run/nonos-mesh-endpoints/$(POD_NAME)",
                        "MESH_GATEWAY_ADVERTISEDENDPOINTS=$(POD_IP):40511");
        assertThat(MeshChart.asMap(
                        MeshChart.only(MeshChart.render(file), "ConfigMap").get("data")))
                .isEqualTo(Map.of(
                        "blue-sovereign-mesh-0", "203.0.113.7",
                        "blue-sovereign-mesh-1", "[2001:db8::7]",
                        "blue-sovereign-mesh-2", "mirror.example:443"));
    }
}
