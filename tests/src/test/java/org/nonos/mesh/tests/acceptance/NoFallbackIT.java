package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.AdminClient;
import org.nonos.mesh.admin.AdminException;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.admin.receipt.NewReceiptJson;
import org.nonos.mesh.admin.receipt.ReceiptApi;
import org.nonos.mesh.admin.receipt.ReceiptJson;
import org.nonos.mesh.admin.zone.ZoneApi;

/** A node refuses in words what would hide less than before, until its user asks for the weaker thing. */
@Weight(Weight.WAITING)
class NoFallbackIT {
    private static final String WHY = "Too few nodes are online for a path with two relays";

    @Test
    void inAnOpenMeshThatHasShrunkAnonymousWorkSaysWhyItWaitsAndNamedWorkGoesOn(@TempDir Path work) throws Exception {
        try (TestMesh mesh = TestMesh.of(5).start()) {
            mesh.awaitLinked();
            TestNode publisher = mesh.node(1);
            TestNode reader = mesh.node(2);
            Path app = Files.createDirectory(work.resolve("app"));
            Files.writeString(app.resolve("version"), "1");
            publisher.mesh("capsule", "publish", app, "--as", "stable.app").done();
            reader.mesh(
                            "name",
                            "add",
                            "app",
                            publisher.client().send(ZoneApi.find("app")).link())
                    .done();
            await().atMost(TestMesh.LIMIT)
                    .until(() -> reader.mesh("expose", "9").status() == 0);
            List.of(3, 4, 5).forEach(number -> mesh.node(number).stop());
            await().atMost(TestMesh.LIMIT)
                    .until(() -> TestMesh.fullStatus(reader.client()).toString().contains("ROUTING-NO-FULL-PATH"));

            assertThat(reader.mesh("expose", "9").refused()).contains("--reduced-anonymity");
            reader.mesh("expose", "9", "--reduced-anonymity").done();
            Files.writeString(app.resolve("version"), "2");
            assertThat(publisher
                            .mesh("capsule", "publish", app, "--as", "stable.app", "--version-label", "2")
                            .refused())
                    .contains(WHY, "allow-shortening");
            assertThat(reader.mesh("get", "stable.app", "-o", work.resolve("got"))
                            .refused())
                    .contains(WHY, "--listed");
            assertThat(reader.mesh("follow", "stable.app", "-o", work.resolve("hidden"), "--once")
                            .refused())
                    .contains(WHY, "--listed");
            reader.mesh("follow", "stable.app", "-o", work.resolve("listed"), "--listed", "--keep")
                    .done();
            assertThat(work.resolve("listed/version")).hasContent("2");
            // The release is now at hand, but no other node can confirm the label to a hidden follow.
            assertThat(reader.mesh("follow", "stable.app", "-o", work.resolve("hidden"), "--once")
                            .refused())
                    .contains("there may be a newer version", WHY);
            reader.mesh("seed", "stable.app", "--follow").done();
            assertThat(reader.client().send(FollowApi.show("stable.app")).running())
                    .extracting("version")
                    .isEqualTo("2");

            String capsule = publishFor(reader, publisher, "note");
            CompletableFuture<Typed> unlisted = CompletableFuture.supplyAsync(
                    () -> reader.mesh("capsule", "fetch", capsule), Thread::startVirtualThread);
            await().atMost(TestMesh.LIMIT)
                    .during(Duration.ofSeconds(2))
                    .until(() -> reader.client()
                            .list(CapsuleApi.transfers())
                            .anyMatch(it -> it.knownWaitingFor() == TransferJson.WaitingFor.PATH
                                    && it.anonymity().contains("--listed")));
            String other = publishFor(reader, publisher, "other");
            assertThat(reader.mesh("capsule", "fetch", other, "--listed", "--json")
                            .done())
                    .contains("no relay");

            for (int number : List.of(3, 4, 5)) {
                mesh.node(number).start();
            }
            Typed waited = unlisted.get(TestMesh.LIMIT.toSeconds(), TimeUnit.SECONDS);
            waited.done();
            assertThat(waited.err()).containsOnlyOnce(WHY);
            await().atMost(TestMesh.LIMIT)
                    .untilAsserted(() -> assertThat(publisher
                                    .client()
                                    .send(CapsuleApi.show(other))
                                    .holders())
                            .contains(TestMesh.address(reader)));
            assertThat(publisher.client().send(CapsuleApi.show(capsule)).holders())
                    .doesNotContain(TestMesh.address(reader));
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
