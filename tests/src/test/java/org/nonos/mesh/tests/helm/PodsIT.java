package org.nonos.mesh.tests.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.nonos.mesh.tests.helm.MeshChart.asMap;
import static org.nonos.mesh.tests.helm.MeshChart.at;
import static org.nonos.mesh.tests.helm.MeshChart.only;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.FetchOptions;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.tests.acceptance.TestMesh;
import org.nonos.mesh.tests.acceptance.Typed;
import org.nonos.mesh.tests.acceptance.Uses;
import org.nonos.mesh.tests.cluster.DockerHere;
import org.nonos.mesh.tests.cluster.MirroredShare;

/** The pods that the chart renders, run by podman. Probes, {@code fsGroup} and policies are {@link ChartRenderingTest}'s. */
@Tag("containers")
@Uses(Uses.Resource.IMAGES)
class PodsIT {

    private static final int NODES = 2;
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final String PEERS = MeshChart.FULL_NAME + "-peers";

    @TempDir
    Path folder;

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void podsLinkCarryACapsuleAndAreReplacedWithoutLosingWhoTheyAre() throws Exception {
        assumeTrue(DockerHere.missing().isEmpty(), () -> DockerHere.missing().orElseThrow());
        assumeTrue(
                Files.isExecutable(Podman.PROGRAM)
                        && System.getProperty("user.name").equals("root"),
                "skipped without root, podman and catatonit");
        try (Podman podman = new Podman(folder)) {
            load(podman);
            for (int node = 0; node < NODES; node++) {
                playNode(podman, node);
            }
            helmTestPasses(podman);
            byte[] content = new byte[1_000_000];
            new Random(1).nextBytes(content);
            String capsule;
            String identity;
            try (NodeClient first = client(podman, 0);
                    NodeClient second = client(podman, 1)) {
                capsule = TestMesh.publishCapsule(first, content, "capsule")
                        .capsule()
                        .capsuleId();
                await().atMost(LIMIT).ignoreExceptions().until(() -> fetched(second, capsule));
                MirroredShare.check(first, second);
                identity = second.send(NodeApi.status()).onionAddress();
            }

            podman.run("pod", "rm", "--force", "--time", "0", name(1)).done();
            playNode(podman, 1);

            helmTestPasses(podman);
            try (NodeClient again = client(podman, 1);
                    InputStream kept = again.content(capsule)) {
                assertThat(again.send(NodeApi.status()).onionAddress())
                        .isNotEmpty()
                        .isEqualTo(identity);
                assertThat(kept).hasBinaryContent(content);
            }
        }
    }

    private void load(Podman podman) throws IOException {
        Path images = folder.resolve("images.tar");
        Typed.other(Stream.concat(Stream.of("docker", "save", "-o", images), DockerHere.buildImages().stream())
                        .toArray())
                .done();
        podman.run("load", "-i", images).done();
        Files.delete(images);
    }

    private static String name(int node) {
        return MeshChart.FULL_NAME + "-" + node;
    }

    private void playNode(Podman podman, int node) throws IOException {
        List<Map<String, Object>> objects = MeshChart.objects(MeshChart.template()
                .set("replicas", NODES)
                .set("mirror.quota", MirroredShare.QUOTA)
                .call());
        play(podman, at(only(objects, "StatefulSet"), "spec", "template", "spec"), name(node), node);
    }

    private void play(Podman podman, Object spec, String name, int number) throws IOException {
        Map<String, List<String>> hosts = new LinkedHashMap<>();
        for (int node = 0; node < NODES; node++) {
            hosts.put(
                    Podman.address(node),
                    List.of(name(node) + "." + PEERS, PEERS + "." + MeshChart.NAMESPACE + ".svc"));
        }
        String address = Podman.address(number);
        Path scratch = Files.createTempDirectory(folder, "scratch");
        podman.play(PlayedPod.of(asMap(spec), name, address, folder.resolve(name), scratch, hosts), address);
    }

    /** Its pod waits until every node is ready and linked. */
    private void helmTestPasses(Podman podman) throws IOException {
        play(podman, at(MeshChart.testPod(folder, NODES), "spec"), "helm", NODES);
        String status = podman.run("wait", "helm-test").done();
        Typed said = podman.run("logs", "helm-test");
        assertThat(status)
                .as("%s%n%s", said, podman.run("pod", "logs", "--tail", "10", name(1)))
                .isEqualTo("0");
        assertThat(said.out()).contains(name(1) + "." + PEERS + " is linked");
        podman.run("pod", "rm", "--force", "--time", "0", "helm").done();
    }

    private NodeClient client(Podman podman, int node) throws IOException {
        String token = Files.readString(folder.resolve(name(node)).resolve("data-gateway/gateway/admin-token"));
        return new NodeClient("http://" + podman.reach(node) + ":8640", token.strip());
    }

    private static boolean fetched(NodeClient node, String capsule) {
        if (node.send(CapsuleApi.show(capsule)).held()) {
            return true;
        }
        node.send(CapsuleApi.fetch(capsule, FetchOptions.DEFAULT));
        return false;
    }
}
