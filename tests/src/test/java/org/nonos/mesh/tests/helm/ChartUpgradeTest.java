package org.nonos.mesh.tests.helm;

import static org.assertj.core.api.Assertions.assertThat;

import com.marcnuri.helm.TemplateCommand;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the chart takes over from the StatefulSet that is installed. */
class ChartUpgradeTest {
    @TempDir
    Path folder;

    private TemplateCommand over(String installed) throws IOException {
        return MeshChart.template(MeshChart.altered(
                folder,
                "$installed := dict",
                "$installed := fromYaml `" + installed + "`",
                "templates/statefulset.yaml"));
    }

    @Test
    void theStatefulSetRepeatsTheInstalledClaim() throws IOException {
        String installed = "{spec: {volumeClaimTemplates: [{spec: {resources: {requests: {storage: 7Gi}}}}]}}";

        assertThat(over(installed).set("mirror.quota", "20Gi").call()).contains("storage: 7Gi");
    }

    @ParameterizedTest
    @CsvSource({
        "scale, sovereign-mesh/replicas: '3', 5",
        "scale, sovereign-mesh/replicas: '2', 3",
        "scale, earlier: chart, 5",
        "status, earlier: chart, 3"
    })
    void whatKubectlHasScaledStaysUntilTheValueChanges(String subresource, String annotation, int replicas)
            throws IOException {
        String installed =
                "{metadata: {managedFields: [{}, {subresource: %s}], annotations: {%s}}, spec: {replicas: 5}}"
                        .formatted(subresource, annotation);

        assertThat(over(installed).set("replicas", 3).call()).contains("  replicas: " + replicas);
    }
}
