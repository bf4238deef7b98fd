package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.node.GossipJson;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.node.RealmMemberJson;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.view.RealmText;
import org.nonos.mesh.protocol.realm.RealmKeys;

/** Two closed nodes find each other by beacons, and node 1 then removes node 2. tests/networks/closed has the long version. */
class ClosedMeshIT {

    private final String oldKey = RealmKeys.generate(new SecureRandom());
    private final String newKey = RealmKeys.generate(new SecureRandom());

    @TempDir
    Path work;

    @Test
    void theCommandsTellWhoCanReadAndWhoLacksTheNewKey() throws IOException {
        Files.writeString(keyFile(1), oldKey);
        Files.writeString(keyFile(2), oldKey);
        try (TestMesh mesh = TestMesh.of(2)
                .settings(number -> List.of("--mesh.realm-key-file=" + keyFile(number)))
                .start()) {
            TestNode operator = mesh.node(1);
            TestNode removed = mesh.node(2);
            mesh.awaitLinked();

            Files.writeString(keyFile(1), newKey + "\n" + oldKey);
            commandsNameTheirReaders(operator);
            thePublisherIsHeardAndInTheFastLane(removed, operator);
            awaitOtherMember(operator, "lacking");
            statusAndMetricsShowTheLack(operator, removed);

            Files.writeString(keyFile(1), newKey);
            theKeyStaysInItsFile(operator);
            awaitOtherMember(operator, "excluded");
            Typed join = removed.mesh("join", operator.mesh("invite").done());
            assertThat(join.status()).isEqualTo(ExitCode.DENIED);
            assertThat(List.of(join.err(), removed.mesh("doctor").done()))
                    .allMatch(it -> it.contains("The keys differ"));
            anExportStaysClosed(removed);
        }
    }

    private void commandsNameTheirReaders(TestNode node) throws IOException {
        Path file = Files.writeString(work.resolve("notes.txt"), "notes");
        assertThat(node.mesh("capsule", "publish", file).err()).contains(RealmText.PUBLISH_NOTICE);
        assertThat(node.mesh("capsule", "publish", file, "--as", "stable.notes", "--no-patches")
                        .err())
                .contains(RealmText.PUBLISH_NOTICE);
        assertThat(node.mesh("invite").err()).contains("also needs the realm key");
        assertThat(node.mesh("share", file, "--copies", "0").err()).contains("the link and this mesh's realm key");
        assertThat(node.mesh("broadcast", "records", "--to", work.resolve("frames"))
                        .err())
                .contains("without the realm key");
        assertThat(node.mesh("receive", work.resolve("frames")).err()).contains("a file proves no realm key");
    }

    private static void thePublisherIsHeardAndInTheFastLane(TestNode node, TestNode publisher) {
        await().atMost(TestMesh.LIMIT).untilAsserted(() -> {
            GossipJson gossip = node.client().send(NodeApi.gossip());
            assertThat(gossip.peers()).singleElement().matches(it -> it.fastLane() && it.delayMillis() == 0);
            assertThat(gossip.lanes().getFirst().received()).isPositive();
        });
        // One beacon in either direction is enough for a link.
        assertThat(node.mesh("peers", "beacons").done()
                        + publisher.mesh("peers", "beacons").done())
                .contains("beacons of 1 other node", "relay store gossip");
        assertThat(node.mesh("peers", "gossip").done()).contains("fast lane");
        assertThat(node.mesh("trust", TestMesh.address(publisher)).done()).contains("this closed mesh's key");
    }

    private static void statusAndMetricsShowTheLack(TestNode node, TestNode lacking) {
        String preferred = node.client().send(NodeApi.realm()).keys().getFirst();
        assertThat(node.mesh("status").done()).containsPattern(TestMesh.address(lacking) + " +lacks " + preferred);
        await().atMost(TestMesh.LIMIT)
                .untilAsserted(() -> assertThat(metrics(node))
                        .containsPattern(
                                "mesh_gateway_realm_key_lacking\\{.*" + preferred + ".*preferred=\"true\".*} 1"));
    }

    private void theKeyStaysInItsFile(TestNode node) throws IOException {
        Path build = Files.createDirectory(work.resolve("build"));
        Files.writeString(build.resolve("deploy.txt"), "The key is " + newKey + ".");
        assertThat(node.mesh("capsule", "publish", build, "--dry-run").refused())
                .contains("realm key");
        assertThatThrownBy(() -> TestMesh.publishCapsule(node, newKey.getBytes(UTF_8), "key"))
                .hasMessageContaining("realm key");
        assertThat(List.of(
                        metrics(node),
                        node.mesh("status").done(),
                        node.mesh("doctor").done(),
                        node.mesh("config", "show").done()))
                .noneMatch(it -> it.contains(oldKey) || it.contains(newKey));
    }

    private void anExportStaysClosed(TestNode node) {
        node.stop();
        node.mesh("identity", "export", work.resolve("export")).done();
        Typed.mesh(work.resolve("restored"), "identity", "import", work.resolve("export"))
                .done();
        assertThat(work.resolve("restored/gateway/closed")).exists();
    }

    private static void awaitOtherMember(TestNode node, String state) {
        await().atMost(TestMesh.LIMIT)
                .untilAsserted(
                        () -> assertThat(node.client().send(NodeApi.realm()).members())
                                .extracting(RealmMemberJson::state)
                                .containsExactly(state));
    }

    private static String metrics(TestNode node) throws IOException {
        try (InputStream in = node.client()
                .url()
                .resolve("/actuator/prometheus")
                .toURL()
                .openConnection(Proxy.NO_PROXY)
                .getInputStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private Path keyFile(int node) {
        return work.resolve("key-" + node);
    }
}
