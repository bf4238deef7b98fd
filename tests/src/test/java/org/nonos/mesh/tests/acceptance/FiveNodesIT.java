package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.capsule.PublishedJson;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.admin.event.EventApi;
import org.nonos.mesh.admin.event.NewOperatorEventJson;
import org.nonos.mesh.admin.event.OperatorEventJson;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.admin.peer.PeerJson;
import org.nonos.mesh.admin.receipt.ReceiptApi;
import org.nonos.mesh.admin.receipt.ReceiptJson;
import org.nonos.mesh.tests.observability.FollowedLabel;
import org.nonos.mesh.tests.reference.MetricsReference;
import tools.jackson.databind.JsonNode;

/** The main job, once through: five nodes, none configured with an address of another. */
@UsesSharedMesh
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FiveNodesIT {

    private static final int CAPSULE_BYTES = 3_000_017;
    private static final long SEED = new Random().nextLong();

    private static byte[] bytes = {};
    private static String capsuleId = "";

    @Test
    @Order(1)
    void theyFindEachOtherByBeaconsAlone(TestMesh mesh) {
        Set<String> all = new HashSet<>();
        mesh.nodes().forEach(node -> all.add(TestMesh.address(node)));
        assertThat(all).hasSize(SharedMesh.NODES);
        for (TestNode node : mesh.nodes()) {
            Set<String> others = new HashSet<>(all);
            others.remove(TestMesh.address(node));
            assertThat(TestMesh.linkedPeers(node)).isEqualTo(others);
            assertThat(node.client().list(PeerApi.list()))
                    .extracting(PeerJson::postQuantum)
                    .containsOnly(true);
        }
    }

    @Test
    @Order(2)
    void manifestAndReceiptReachEveryNode(TestMesh mesh) throws IOException {
        System.out.println("capsule seed " + SEED);
        bytes = new byte[CAPSULE_BYTES];
        new Random(SEED).nextBytes(bytes);
        PublishedJson published = TestMesh.publishCapsule(mesh.node(1), bytes, "acceptance");
        capsuleId = published.capsule().capsuleId();
        String receiptId = published.receipt().receiptId();

        mesh.awaitEverywhere(capsuleId, receiptId);

        for (TestNode node : mesh.nodes()) {
            CapsuleJson capsule = node.client().send(CapsuleApi.show(capsuleId));
            assertThat(capsule.held()).isEqualTo(node.number() == 1);
            assertThat(capsule.length()).isEqualTo(CAPSULE_BYTES);
            assertThat(capsule.name()).isEqualTo("acceptance");
            ReceiptJson receipt = node.client().send(ReceiptApi.show(receiptId));
            assertThat(receipt.capsuleId()).isEqualTo(capsuleId);
            assertThat(receipt.kind()).isEqualTo("published");
            boolean named = "chaum-pedersen-bls12381-v1".equals(receipt.system());
            assertThat(receipt.prover())
                    .as("one of a ring has no name")
                    .isEqualTo(named ? TestMesh.address(mesh.node(1)) : "");
            assertThat(receipt.slot().isEmpty()).isEqualTo(named);
        }
    }

    @Test
    @Order(2)
    void anOperatorEventReachesEveryNode(TestMesh mesh) {
        OperatorEventJson sent =
                mesh.node(2).client().send(EventApi.send(new NewOperatorEventJson(null, "back at noon", null)));
        assertThat(sent.issuer()).isEqualTo(TestMesh.address(mesh.node(2)));
        String id = sent.eventId();
        for (TestNode node : mesh.nodes()) {
            await("the event at node " + node.number())
                    .atMost(TestMesh.LIMIT)
                    .until(() -> node.client()
                            .list(EventApi.operatorEvents())
                            .anyMatch(event -> event.eventId().equals(id)));
        }
    }

    @Test
    @Order(3)
    void anotherFetchesItOverThreeHopsAndItsBytesAreEqual(TestMesh mesh) throws IOException {
        TestNode fetcher = mesh.node(5);

        TransferJson transfer = TestMesh.fetch(fetcher, capsuleId);

        assertThat(transfer.state()).as(transfer.toString()).isEqualTo("done");
        assertThat(transfer.path())
                .hasSize(3)
                .doesNotHaveDuplicates()
                .doesNotContain(TestMesh.address(fetcher))
                .last()
                .isEqualTo(TestMesh.address(mesh.node(1)));
        assertThat(transfer.refusedShards()).isZero();
        assertThat(transfer.verifiedChunks()).isEqualTo((CAPSULE_BYTES + 65_535) / 65_536);
        assertThat(transfer.anonymity()).startsWith("3 hops");
        assertThat(transfer.legsWanted()).isEqualTo(3);
        assertThat(transfer.legs()).hasSizeGreaterThanOrEqualTo(3);
        assertThat(TestMesh.content(fetcher, capsuleId)).isEqualTo(bytes);
        assertThat(fetcher.client().send(CapsuleApi.show(capsuleId)).held()).isTrue();
    }

    @Test
    @Order(4)
    void theFiveRootsAgree(TestMesh mesh) {
        mesh.awaitAgreement();
        for (TestNode node : mesh.nodes()) {
            assertThat(node.client().send(NodeApi.roots()).manifests()).isPositive();
            assertThat(node.client().send(NodeApi.roots()).receipts()).isPositive();
        }
    }

    /** The tools' views are tested against a fake; here the node is held to the fields that they read. */
    @Test
    @Order(5)
    void answersHaveTheFieldsThatTheToolsShow(TestMesh mesh) {
        TestNode node = mesh.node(5);
        JsonNode status = await("all layers up")
                .atMost(TestMesh.LIMIT)
                .until(
                        () -> node.client().get("status"),
                        it -> it.path("layers")
                                .valueStream()
                                .allMatch(layer ->
                                        layer.path("state").asString("").equals("up")));
        holds(status, "onionAddress", "realm", "cycle", "uptimeSeconds", "links", "peers", "anonymity");
        assertThat(status.path("anonymity").asString("")).isEqualTo("3 hops");
        assertThat(status.path("layers")).hasSize(6).allSatisfy(layer -> {
            holds(layer, "name", "state", "facts", "findings");
            assertThat(layer.path("state").asString("")).isEqualTo("up");
        });
        assertThat(node.client().get("peers?limit=200").path("items"))
                .hasSize(4)
                .allSatisfy(peer -> holds(
                        peer,
                        "onionAddress",
                        "linked",
                        "inbound",
                        "rttMillis",
                        "postQuantum",
                        "trust",
                        "channel",
                        "endpoints"));
        assertThat(node.client().get("capsules?limit=200").path("items"))
                .isNotEmpty()
                .allSatisfy(capsule -> holds(
                        capsule, "capsuleId", "name", "version", "length", "chunks", "held", "holders", "publisher"));
        assertThat(node.client().get("receipts?limit=200").path("items"))
                .isNotEmpty()
                .allSatisfy(receipt ->
                        holds(receipt, "receiptId", "system", "capsuleId", "kind", "cycle", "expiresCycle", "prover"));
        assertThat(node.client().get("trust?limit=200").path("items"))
                .isNotEmpty()
                .allSatisfy(score -> holds(score, "onionAddress", "verdict", "score", "tier"));
        holds(node.client().get("trust/" + TestMesh.address(mesh.node(1))), "verdict", "score", "classes", "reasons");
        assertThat(node.client().get("circuits").path("items"))
                .isNotEmpty()
                .allSatisfy(circuit -> holds(
                        circuit,
                        "handle",
                        "state",
                        "path",
                        "buildMillis",
                        "bytesIn",
                        "bytesOut",
                        "openStreams",
                        "postQuantum",
                        "proven"));
        holds(
                node.client().get("state"),
                "root",
                "runningRoot",
                "manifestsRoot",
                "receiptsRoot",
                "running",
                "manifests",
                "receipts",
                "cycle",
                "anchor",
                "peers");
        holds(node.client().get("topology"), "self", "nodes", "edges", "circuits", "transfers");
    }

    private static void holds(JsonNode json, String... fields) {
        for (String field : fields) {
            assertThat(json.has(field)).as("%s in %s", field, json).isTrue();
            assertThat(json.path(field).isNull()).as("%s in %s", field, json).isFalse();
        }
    }

    @Test
    @Order(99)
    void everyMetricThatANodeShowsIsDocumentedAndEveryDocumentedMetricIsShown(TestMesh mesh) throws IOException {
        List<String> scrapes = new ArrayList<>();
        try (FollowedLabel _ = FollowedLabel.on(mesh.node(3).client())) {
            await().atMost(TestMesh.LIMIT)
                    .until(() -> new Figures(mesh.node(3).client())
                            .scrape()
                            .matches("(?s)(?=.*mesh_gateway_rollout_failed\\{).*mesh_gateway_site_sent.*"));
            for (TestNode node : mesh.nodes()) {
                scrapes.add(new Figures(node.client()).scrape());
            }
        }
        MetricsReference.checkOrWrite(scrapes);
    }
}
