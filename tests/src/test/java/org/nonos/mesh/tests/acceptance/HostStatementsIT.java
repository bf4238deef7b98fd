package org.nonos.mesh.tests.acceptance;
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
