package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.peer.MemberJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.protocol.realm.RealmKeys;

/** An operator sees who is missing and why. The nodes hear no beacons, so only what they remember links them again. */
class MembersIT {

    @TempDir
    Path work;

    @Test
    void eachAbsenceIsNamedWithItsCause() throws IOException {
        Path key = Files.writeString(work.resolve("key"), RealmKeys.generate(new SecureRandom()));
        try (TestMesh mesh = TestMesh.of(2)
                .settings("--mesh.realm-key-file=" + key, "--mesh.gateway.beacon-enabled=false")
                .start()) {
            TestNode alice = mesh.node(1);
            TestNode bob = mesh.node(2);
            String alices = TestMesh.address(alice);
            String bobs = TestMesh.address(bob);
            alice.mesh("peers", "add", bobs, "127.0.0.1:" + mesh.linkPorts().get(1))
                    .done();
            awaitState(alice, "linked");
            awaitState(bob, "linked");
            await().atMost(TestMesh.LIMIT)
                    .until(() -> member(alice)
                            .version()
                            .equals(bob.client().send(NodeApi.status()).version()));
            assertThat(member(alice).grounds()).containsExactly("closed-mesh");
            alice.mesh("peers", "name", bobs, "bob").done();

            bob.mesh("peers", "ban", alices).done();
            awaitState(bob, "banned");
            awaitFinding(alice, "1 member is missing: bob.");
            assertThat(alice.mesh("peers").err()).contains("member bob has been missing", "It has banned this node.");
            await().atMost(TestMesh.LIMIT)
                    .until(() -> alice.mesh("doctor", "bob").done().contains("It has banned this node."));
            assertThat(bob.client().list(PeerApi.list()))
                    .singleElement()
                    .matches(it -> it.trust().banned());
            assertThat(bob.client().send(NodeApi.status()).layers())
                    .anyMatch(it -> "1".equals(it.facts().get("banned")));
            assertThat(bob.mesh("peers", "ban", bobs).refused()).contains("cannot ban itself");
            assertThat(metrics(alice))
                    .containsPattern("member_since_seconds\\{.*member=\"member-.*state=\"missing\"")
                    .doesNotContain("\"bob\"", "state=\"linked\"");
            bob.mesh("peers", "unban", alices).done();
            awaitState(alice, "linked");

            bob.stop();
            awaitState(alice, "stopped");
            alice.restart();
            awaitState(alice, "stopped");
            await().atMost(TestMesh.LIMIT)
                    .until(() -> alice.mesh("doctor", "bob").done().contains("It has said goodbye"));
            alice.mesh("peers", "retire", "bob").done();
            assertThat(alice.mesh("peers", "members").done()).containsPattern("bob +retired");
            assertThat(alice.mesh("peers", "retire", alices).refused()).contains("no member");

            bob.restart("--mesh.cycle-seconds=30");
            awaitState(alice, "linked");
            awaitFinding(alice, "whose cycle has another length: bob.");
        }
    }

    @Test
    void anInviterListsThoseWhoJoinButNotThoseWhoReadAShare() throws IOException {
        try (TestMesh mesh =
                TestMesh.of(3).settings("--mesh.gateway.beacon-enabled=false").start()) {
            TestNode inviter = mesh.node(1);
            TestNode invited = mesh.node(2);
            TestNode reader = mesh.node(3);
            Path file = Files.writeString(work.resolve("notes.txt"), "notes");
            String link =
                    inviter.mesh("share", file, "--invite", "--copies", "0").done();
            reader.mesh(
                            "peers",
                            "add",
                            TestMesh.address(inviter),
                            "127.0.0.1:" + mesh.linkPorts().getFirst())
                    .done();
            reader.mesh("get", link, "-o", work.resolve("copy")).done();

            String invitation = inviter.mesh("invite").done();
            inviter.restart();
            invited.mesh("join", invitation).done();
            awaitState(inviter, "linked");
            invited.stop();
            awaitState(inviter, "stopped");

            assertThat(inviter.client().list(PeerApi.members()))
                    .singleElement()
                    .matches(it -> it.grounds().equals(List.of("invited"))
                            && it.state().equals("stopped"));
            assertThat(reader.client().list(PeerApi.members())).isEmpty();
        }
    }

    /** The Kubernetes API is a stand-in with its own certificate. */
    @Test
    void aReplicaRetiresItselfOnlyWhenItIsScaledAway() throws Exception {
        try (ScaleApi api = new ScaleApi(work);
                TestMesh mesh = TestMesh.of(2)
                        .settings(
                                "--mesh.gateway.replica.scale-url=" + api.url(),
                                "--mesh.gateway.replica.pod=mesh-2",
                                "--mesh.gateway.replica.account-dir=" + work)
                        .start()) {
            TestNode stays = mesh.node(1);
            TestNode leaves = mesh.node(2);
            stays.mesh("peers", "name", TestMesh.address(leaves), "replica").done();
            for (Map.Entry<String, String> answer : List.of(
                    Map.entry("{\"kind\":\"Scale\",\"spec\":{\"replicas\":3}}", "stopped"),
                    Map.entry("{\"kind\":\"Status\"}", "stopped"),
                    Map.entry("{\"kind\":\"Scale\",\"spec\":{\"replicas\":2}}", "retired"),
                    Map.entry("{\"kind\":\"Scale\",\"spec\":{}}", "retired"))) {
                awaitState(stays, "linked");
                api.answerWith(answer.getKey());
                leaves.stop();
                awaitState(stays, answer.getValue());
                leaves.restart();
            }
        }
    }

    @Test
    void aChangedPublicEndpointIsAdvertisedWithoutARestart() throws IOException {
        Path file = work.resolve("endpoint");
        try (TestMesh mesh = TestMesh.of(1)
                .settings("--mesh.gateway.public-endpoint-file=" + file)
                .start()) {
            Files.writeString(file, "127.0.0.9:30001");

            await().atMost(TestMesh.LIMIT)
                    .until(() -> mesh.node(1).mesh("doctor").out().contains("127.0.0.9:30001"));
        }
    }

    private static MemberJson member(TestNode node) {
        return node.client().list(PeerApi.members()).findFirst().orElseThrow();
    }

    private static void awaitState(TestNode node, String state) {
        await().atMost(TestMesh.LIMIT)
                .ignoreException(NoSuchElementException.class)
                .until(() -> member(node).state(), state::equals);
    }

    private static void awaitFinding(TestNode node, String words) {
        await().atMost(TestMesh.LIMIT)
                .until(() -> node.client().send(NodeApi.status()).layers().stream()
                        .flatMap(layer -> layer.findings().stream())
                        .anyMatch(it -> it.sentence().contains(words)));
    }

    private static String metrics(TestNode node) throws IOException {
        URI admin = URI.create(
                Files.readString(node.folder().resolve("gateway/admin-url")).strip());
        try (InputStream in = admin.resolve("/actuator/prometheus").toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
