package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.ceremony.CeremonyApi;
import org.nonos.mesh.admin.ceremony.NewCeremonyJson;
import org.nonos.mesh.admin.receipt.ReceiptApi;
import org.nonos.mesh.admin.receipt.ReceiptJson;
import org.nonos.mesh.admin.trust.TrustApi;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.demo.CeremonyDemo;
import org.nonos.mesh.ctl.demo.DemoMesh;
import org.nonos.mesh.ctl.demo.DemoNode;

/** A ceremony makes a key, and the receipts made with it are verified in flight. Over the smallest trees. */
class CeremonyIT {

    private static final int DEPTH = 2;
    private static final String SYSTEM = "groth16-bls12381-v1";

    @TempDir
    Path folder;

    /** Following a ceremony costs each node half a CPU-minute, so only one does; CeremonyServiceTest has several. */
    @Test
    void aNodeMakesAKeyAndItsPeerVerifiesWithIt() throws IOException {
        try (TestMesh mesh =
                TestMesh.of(2).settings(_ -> CeremonyDemo.settings(DEPTH)).stopped()) {
            TestNode maker = mesh.node(1);
            TestNode peer = mesh.node(2);
            maker.start();
            soon("ready").until(maker::isReady);
            NewCeremonyJson plan = new NewCeremonyJson("receipt-" + DEPTH, List.of(TestMesh.address(maker)), null);
            String id = maker.client().send(CeremonyApi.start(plan)).ceremonyId();
            String keyId = soon("the key")
                    .until(
                            () -> maker.client().send(CeremonyApi.show(id)),
                            it -> it.state().equals("accepted"))
                    .keyId();

            Path key = Path.of("state", "ceremony", id + "." + keyId + ".key");
            Files.createDirectories(
                    peer.folder().resolve(key).getParent(),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            Files.copy(maker.folder().resolve(key), peer.folder().resolve(key));
            peer.start();
            soon("ready").until(peer::isReady);
            for (TestNode node : mesh.nodes()) {
                soon("the key in use").until(() -> new Figures(node.client()).value("mesh_state_ceremony_keys") == 1);
                soon("a ring of both")
                        .until(() -> node.client().send(TrustApi.rings()).items().stream()
                                .anyMatch(ring -> ring.chosen() && ring.members() == 2));
            }

            String capsule = peer.client()
                    .send(CapsuleApi.publish(new byte[1], "attested", "1"))
                    .capsule()
                    .capsuleId();
            soon("the manifest")
                    .until(() -> maker.client()
                            .list(CapsuleApi.list())
                            .anyMatch(it -> it.capsuleId().equals(capsule)));
            TestMesh.fetch(maker, capsule);
            ReceiptJson made =
                    maker.client().send(ReceiptApi.prove(capsule, "seeded")).receipt();

            assertThat(made.system()).isEqualTo(SYSTEM);
            assertThat(made.encoded()).contains(keyId);
            soon("verified by both")
                    .untilAsserted(() -> assertAllVerified(mesh.nodes().stream().map(TestNode::client)));
        }
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    @Tag("long")
    void threeNodesMakeAKeyAndProveWithIt() throws IOException, InterruptedException {
        Path file = Files.writeString(folder.resolve("capsule.txt"), "proved with a key of three\n");
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        try (DemoMesh mesh = new DemoMesh(folder, 3, false, number -> CeremonyDemo.settings(DEPTH))) {
            boolean held =
                    new CeremonyDemo(mesh, new PrintStream(said, true, StandardCharsets.UTF_8), false, DEPTH).run(file);

            System.out.println(said.toString(StandardCharsets.UTF_8));
            assertThat(held).as("every step of the demo held").isTrue();
            assertAllVerified(mesh.nodes().stream().map(DemoNode::client));
        }
    }

    private static void assertAllVerified(Stream<NodeClient> nodes) throws IOException {
        for (NodeClient node : nodes.toList()) {
            Figures figures = new Figures(node);
            assertThat(figures.value("mesh_state_ceremony_keys")).isEqualTo(1);
            assertThat(figures.verified(SYSTEM)).isPositive();
            assertThat(node.list(ReceiptApi.list()))
                    .filteredOn(receipt -> receipt.system().equals(SYSTEM))
                    .isNotEmpty()
                    .allMatch(receipt -> receipt.prover().isEmpty());
        }
    }

    private static ConditionFactory soon(String what) {
        return await(what).atMost(TestMesh.LIMIT).pollInterval(Duration.ofMillis(300));
    }
}
