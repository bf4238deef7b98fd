package org.nonos.mesh.tests.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChartFollowsTest {
    @TempDir
    Path folder;

    private PodSpec pod(String follows) throws IOException {
        Path file = Files.writeString(folder.resolve("values.yaml"), "follows: " + follows);
        StatefulSet set = (StatefulSet) StrictKubernetes.parse(MeshChart.only(MeshChart.render(file), "StatefulSet"));
        return set.getSpec().getTemplate().getSpec();
    }

    private PodSpec following(String entries) throws IOException {
        return pod("{existingSecret: links, entries: [" + entries + "]}");
    }

    private static List<String> lists(PodSpec pod) {
        return pod.getContainers().stream()
                .flatMap(container -> container.getEnv().stream())
                .filter(variable -> variable.getName().equals("MESH_GATEWAY_FOLLOWS"))
                .map(EnvVar::getValue)
                .toList();
    }

    @Test
    void everyOptionReachesTheSetting() throws IOException {
        PodSpec pod = following("""
            {name: stable.shop, action: start, public: true, listed: true, live: true, allow: [clock, random],
              require: ['groth16:ab@1,2', 'sp1:0xcd'], delay: 1m..10m, probe: /health},
              {name: canary.blog, action: seed, live: false, report: true, direct: true, size: 1G}""");

        assertThat(lists(pod))
                .containsExactly("start stable.shop link-file=/run/secrets/follows/shop public listed live"
                        + " allow=clock+random require=groth16:ab@1,2 require=sp1:0xcd delay=1m..10m probe=/health;"
                        + " seed canary.blog link-file=/run/secrets/follows/blog direct report replica");
    }

    @ParameterizedTest
    @ValueSource(strings = {"approved:ab12", "groth16:ab@1,2+0=1", "risc0:ab+32=0xff+40=00"})
    void everyKindOfRequirementPasses(String name) throws IOException {
        assertThat(lists(following("{name: stable.shop, action: seed, require: ['" + name + "']}")))
                .singleElement()
                .asString()
                .endsWith(" require=" + name);
    }

    @Test
    void onlyTheGatewaySeesTheLinks() throws IOException {
        PodSpec pod = following("{name: stable.shop, action: seed}");

        assertThat(pod.getVolumes())
                .filteredOn(volume -> volume.getName().equals("follows"))
                .extracting(volume -> volume.getSecret().getSecretName())
                .containsExactly("links");
        assertThat(pod.getContainers())
                .filteredOn(container -> container.getVolumeMounts().stream()
                        .anyMatch(mount -> mount.getMountPath().equals("/run/secrets/follows")))
                .extracting(Container::getName)
                .containsExactly("gateway");
    }

    /** The value is null after an upgrade that reuses an earlier chart's values. */
    @ParameterizedTest
    @ValueSource(strings = {"null", "{existingSecret: links, entries: []}"})
    void aPodWithoutEntriesNeedsNoSecret(String follows) throws IOException {
        PodSpec pod = pod(follows);

        assertThat(lists(pod)).isEmpty();
        assertThat(pod.getVolumes()).extracting(Volume::getName).doesNotContain("follows");
    }

    @Test
    void entriesWithoutASecretAreRefused() {
        assertThatThrownBy(() -> pod("{entries: [{name: stable.shop, action: seed}]}"))
                .hasMessageContaining("follows.existingSecret must name a Secret");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {name: shop, action: start}                    | name
        {name: a.shop, action: run}                    | action
        {name: a.shop, action: start, link: secret}    | link
        {name: a.shop, action: start, delay: 10}       | delay
        {name: a.shop, action: start, delay: 60d}      | the limit is 30d
        {name: a.shop, action: start, delay: 1.5h..1m} | shorter time first
        {name: a.shop, action: seed, require: ['approved:a', 'sp1:b']} | only requirement
        {name: a.shop, action: start, probe: / listed} | probe
        {name: a.shop, action: start, require: [key]}  | require
        {name: a.shop, action: seed, allow: [clock]}   | only seeds
            {name: a.shop, action: start, report: true}    | hidden site
            {name: a.shop, action: start, direct: true}    | leave direct out
        {name: a.shop, action: start, public: true}    | stable.shop already has
        {name: stable.shop, action: seed}              | repeats an earlier name
        """)
    void aMistakeIsReportedWithItsEntry(String second, String cause) {
        assertThatThrownBy(() -> following("{name: stable.shop, action: start, public: true}, " + second))
                .hasMessageFindingMatch("entries.1")
                .hasMessageContaining(cause);
    }
}
