package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.AdminClient;
import org.nonos.mesh.admin.AdminException;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.receipt.NewReceiptJson;
import org.nonos.mesh.admin.receipt.ReceiptApi;
import org.nonos.mesh.admin.receipt.ReceiptJson;

/** A node refuses in words what would hide less than before, until its user asks for the weaker thing. */
@Weight(Weight.WAITING)
class NoFallbackIT {

    @Test
    void aMeshThatShrinksToTwoNodesFetchesOnlyWithConsent() throws IOException {
        try (TestMesh mesh = TestMesh.of(5).start()) {
            mesh.awaitLinked();
            TestNode reader = mesh.node(2);
            await().atMost(TestMesh.LIMIT)
                    .until(() -> reader.mesh("expose", "9").status() == 0);
            List.of(3, 4, 5).forEach(number -> mesh.node(number).stop());
            await().atMost(TestMesh.LIMIT)
                    .until(() -> TestMesh.fullStatus(reader.client()).toString().contains("ROUTING-NO-FULL-PATH"));
            String capsule = publishFor(reader, mesh.node(1), "note");

            assertThat(reader.mesh("capsule", "fetch", capsule).refused()).contains("allow-shortening");
            assertThat(reader.mesh("expose", "9").refused()).contains("--reduced-anonymity");
            reader.mesh("expose", "9", "--reduced-anonymity").done();

            reader.restart("--mesh.routing.path.allow-shortening=true");
            assertThat(TestMesh.fetch(reader, capsule).anonymity()).contains("no relay");
        }
    }

    @Test
    void aRingsMemberIsNamedOnlyOnRequest() throws IOException {
        try (TestMesh mesh = TestMesh.of(3).start()) {
            mesh.awaitLinked();
            TestNode member = mesh.node(2);
            List<String> capsules = new ArrayList<>();
            // These are more receipts than two cycles have slots.
            for (int number = 0; number < 36; number++) {
                capsules.add(publishFor(member, member, "capsule-" + number));
            }
            await().atMost(TestMesh.LIMIT)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> member.mesh(
                                            "receipt",
                                            "prove",
                                            "--capsule",
                                            capsules.getFirst(),
                                            "--kind",
                                            "seeded",
                                            "--anonymous")
                                    .status()
                            == 0);

            List<AdminException.Refused> refusals = new ArrayList<>();
            for (String capsule : capsules) {
                try {
                    assertThat(prove(member, new NewReceiptJson(capsule, "seeded"))
                                    .prover())
                            .isEmpty();
                } catch (AdminException.Refused refused) {
                    refusals.add(refused);
                }
            }

            assertThat(refusals).isNotEmpty().allSatisfy(refused -> {
                assertThat(refused.status()).isEqualTo(429);
                assertThat(refused.code()).isEqualTo(ErrorCodes.RECEIPT_NOT_ANONYMOUS);
                assertThat(refused.retryAfter().orElseThrow()).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(60));
            });
            assertThat(prove(member, new NewReceiptJson(capsules.getLast(), "seeded", false))
                            .prover())
                    .isEqualTo(TestMesh.address(member));
        }
    }

    private static ReceiptJson prove(TestNode node, NewReceiptJson receipt) throws IOException {
        try (AdminClient client = AdminClient.ofDataFolder(node.folder())) {
            return client.send(ReceiptApi.prove(receipt)).receipt();
        }
    }

    /** Returns the capsule's id once the reader has heard of it. */
    private static String publishFor(TestNode reader, TestNode publisher, String name) {
        String id = TestMesh.publishCapsule(publisher, name.getBytes(StandardCharsets.UTF_8), name)
                .capsule()
                .capsuleId();
        await().atMost(TestMesh.LIMIT)
                .ignoreExceptions()
                .until(() -> reader.client().send(CapsuleApi.show(id)) != null);
        return id;
    }
}
