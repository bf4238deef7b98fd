package org.nonos.mesh.tests.acceptance;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.admin.trust.TrustApi;
import java.io.IOException;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.assertThat;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.nonos.mesh.admin.receipt.ReceiptApi;
import org.nonos.mesh.admin.capsule.PublishedJson;
import org.nonos.mesh.admin.AdminException;
import org.nonos.mesh.admin.receipt.NewReceiptJson;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.receipt.MadeReceiptJson;
import org.nonos.mesh.admin.Call;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.AdminClient;
import org.nonos.mesh.admin.ErrorCodes;

/** What the host's capsule manager can state through its node, and what the node refuses to state. */
class HostStatementsIT {

    private static TestMesh mesh;
    private static TestNode publisher;
    private static TestNode host;
    private static TestNode reader;

    @BeforeAll
    static void start() throws IOException {
        mesh = TestMesh.of(3).start();
        mesh.awaitLinked();
        publisher = mesh.node(1);
        host = mesh.node(2);
        reader = mesh.node(3);
    }

    @AfterAll
    static void stop() throws IOException {
        mesh.close();
    }

    @Test
    void aNodeAttestsOnlyWhatItHasDone() {
        String id = publish("deeds");
        for (String kind : List.of("published", "seeded", "relayed")) {
            assertRefused(host, named(id, kind), 409, ErrorCodes.NOT_DONE);
        }
        assertRefused(publisher, named(id, "relayed"), 409, ErrorCodes.NOT_DONE);
        publisher.client().send(named(id, "published"));

        TestMesh.fetch(host, id);
        host.client().send(named(id, "seeded"));
        assertRefused(host, named(id, "published"), 409, ErrorCodes.NOT_DONE);
        assertRefused(host, named(id, "relayed"), 409, ErrorCodes.NOT_DONE);

        publisher.client().send(CapsuleApi.remove(id));
        await().atMost(TestMesh.LIMIT).until(() -> reader.client().send(CapsuleApi.show(id)).holders().contains(TestMesh.address(host)));
        TestMesh.fetch(reader, id);
        assertThat(host.client().send(named(id, "relayed")).receipt().kind()).isEqualTo("relayed");
    }

    @Test
    void aBannedNodeIsNeitherHolderNorRelayAndReportsLowerTrust() throws IOException {
        try (TestMesh four = TestMesh.of(4).settings("--mesh.routing.path.allow-shortening=true").start()) {
            four.awaitLinked();
            TestNode fetcher = four.node(3);
            String banned = TestMesh.address(four.node(1));
            PublishedJson published = TestMesh.publishCapsule(four.node(1), new byte[3_000_000], "two holders");
            String id = published.capsule().capsuleId();
            four.awaitEverywhere(id, published.receipt().receiptId());
            TestMesh.fetch(four.node(2), id);
            await().atMost(TestMesh.LIMIT).until(() -> fetcher.client().send(CapsuleApi.show(id)).holders().size() == 2);

            fetcher.client().send(PeerApi.ban(banned));
            await().atMost(TestMesh.LIMIT).until(() -> fetcher.client().list(PeerApi.list())
                    .anyMatch(it -> it.onionAddress().equals(banned) && it.trust().banned()));
            TransferJson transfer = TestMesh.fetch(fetcher, id);
            assertThat(transfer.holders()).containsExactly(TestMesh.address(four.node(2)));
            assertThat(transfer.legs()).isNotEmpty().noneMatch(leg -> leg.path().contains(banned));

            String reported = TestMesh.address(four.node(4));
            assertRefused(fetcher, TrustApi.report(reported, " "), 400, ErrorCodes.BAD_REQUEST);
            assertThat(fetcher.client().send(TrustApi.report(reported, "It sent a false order.")).tier()).isEqualTo(5);
            fetcher.restart();
            await().atMost(TestMesh.LIMIT).ignoreExceptions().until(() -> fetcher.client().send(TrustApi.explain(banned)).banned());
            assertThat(fetcher.client().send(TrustApi.explain(reported)).tier()).isEqualTo(5);
            fetcher.client().send(TrustApi.withdrawReports(reported));
            assertThat(fetcher.client().send(TrustApi.explain(reported)).tier()).isEqualTo(4);
        }
    }

    private static Call<MadeReceiptJson> named(String capsuleId, String kind) {
        return ReceiptApi.prove(new NewReceiptJson(capsuleId, kind, false));
    }

    private static String publish(String name) {
        PublishedJson published = TestMesh.publishCapsule(publisher, name.getBytes(UTF_8), name);
        mesh.awaitEverywhere(published.capsule().capsuleId(), published.receipt().receiptId());
        return published.capsule().capsuleId();
    }

    private static void assertRefused(TestNode node, Call<?> call, int status, String code) {
        assertThatThrownBy(() -> {
            try (AdminClient client = AdminClient.ofDataFolder(node.folder())) {
                client.send(call);
            }
        }).isInstanceOfSatisfying(AdminException.Refused.class, refused ->
            assertThat(refused.status() + " " + refused.code()).isEqualTo(status + " " + code));
    }
}
