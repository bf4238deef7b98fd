package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.admin.AdminClient;
import org.nonos.mesh.admin.AdminException;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.capsule.FetchOptions;
import org.nonos.mesh.admin.capsule.ProofApi;
import org.nonos.mesh.admin.capsule.PublishedJson;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.admin.receipt.MadeReceiptJson;
import org.nonos.mesh.admin.receipt.NewReceiptJson;
import org.nonos.mesh.admin.receipt.ReceiptApi;
import org.nonos.mesh.admin.receipt.ReceiptJson;
import org.nonos.mesh.admin.run.RunApi;
import org.nonos.mesh.admin.run.RunningReport;
import org.nonos.mesh.admin.token.PublishTokenApi;
import org.nonos.mesh.admin.trust.ExplanationJson;
import org.nonos.mesh.admin.trust.TrustApi;
import org.nonos.mesh.proof.Attestation;
import org.nonos.mesh.proof.ProverKey;
import org.nonos.mesh.proof.Statement;
import org.nonos.mesh.proof.attached.TrapdoorKey;
import org.nonos.mesh.proof.attached.TrapdoorZkvm;
import org.nonos.mesh.proof.attached.Zkvm;
import org.nonos.mesh.proof.chaumpedersen.BoundKey;
import org.nonos.mesh.proof.chaumpedersen.ChaumPedersen;
import org.nonos.mesh.proof.chaumpedersen.CommitmentBinding;
import org.nonos.mesh.proof.receipt.Receipt;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.wire.Hashes;

/** What the host's capsule manager can state through its node, and what the node refuses to state. */
class HostStatementsIT {

    private static final TrapdoorKey KEY = TrapdoorKey.fromSeed(1);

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
        await().atMost(TestMesh.LIMIT)
                .until(() -> reader.client().send(CapsuleApi.show(id)).holders().contains(TestMesh.address(host)));
        TestMesh.fetch(reader, id);
        assertThat(host.client().send(named(id, "relayed")).receipt().kind()).isEqualTo("relayed");
    }

    @Test
    void aBannedNodeIsNeitherHolderNorRelayAndReportsLowerTrust() throws IOException {
        try (TestMesh four = TestMesh.of(4)
                .settings("--mesh.routing.path.allow-shortening=true")
                .start()) {
            four.awaitLinked();
            TestNode fetcher = four.node(3);
            String banned = TestMesh.address(four.node(1));
            PublishedJson published = TestMesh.publishCapsule(four.node(1), new byte[3_000_000], "two holders");
            String id = published.capsule().capsuleId();
            four.awaitEverywhere(id, published.receipt().receiptId());
            TestMesh.fetch(four.node(2), id);
            await().atMost(TestMesh.LIMIT)
                    .until(() ->
                            fetcher.client().send(CapsuleApi.show(id)).holders().size() == 2);

            fetcher.client().send(PeerApi.ban(banned));
            await().atMost(TestMesh.LIMIT)
                    .until(() -> fetcher.client()
                            .list(PeerApi.list())
                            .anyMatch(it -> it.onionAddress().equals(banned)
                                    && it.trust().banned()));
            TransferJson transfer = TestMesh.fetch(fetcher, id);
            assertThat(transfer.holders()).containsExactly(TestMesh.address(four.node(2)));
            assertThat(transfer.legs()).isNotEmpty().noneMatch(leg -> leg.path().contains(banned));

            String reported = TestMesh.address(four.node(4));
            assertRefused(fetcher, TrustApi.report(reported, " "), 400, ErrorCodes.BAD_REQUEST);
            assertThat(fetcher.client()
                            .send(TrustApi.report(reported, "It sent a false order."))
                            .tier())
                    .isEqualTo(5);
            fetcher.restart();
            await().atMost(TestMesh.LIMIT)
                    .ignoreExceptions()
                    .until(() -> fetcher.client().send(TrustApi.explain(banned)).banned());
            assertThat(fetcher.client().send(TrustApi.explain(reported)).tier()).isEqualTo(5);
            fetcher.client().send(TrustApi.withdrawReports(reported));
            assertThat(fetcher.client().send(TrustApi.explain(reported)).tier()).isEqualTo(4);
        }
    }

    @Test
    void theHostAttestsARunThatItHasReported() {
        String id = publish("program");
        assertRefused(host, named(id, "host-run"), 409, ErrorCodes.NOT_RUN);
        host.client().send(RunApi.report(id, new RunningReport(id, null)));
        host.client().send(RunApi.stopCapsule(id));
        assertRefused(host, named(id, "executed"), 409, ErrorCodes.NOT_RUN);
        String receipt = host.client().send(named(id, "host-run")).receipt().receiptId();

        mesh.awaitEverywhere(id, receipt);
        assertThat(reader.client().send(ReceiptApi.show(receipt)).kind()).isEqualTo("host-run");
        assertRefused(reader, ProofApi.evidence(receipt), 422, ErrorCodes.PROOF_REQUIRED);
    }

    @Test
    void aManagerTokenDoesItsJobAndSeesNoSecrets() throws IOException {
        String secret =
                host.mesh("rollout", "token", "create", "--manager").done().strip();
        String id = publish("managed");
        try (AdminClient manager = new AdminClient(
                URI.create(Files.readString(host.folder().resolve("gateway/admin-url"))
                        .strip()),
                secret)) {
            manager.send(CapsuleApi.fetch(id, FetchOptions.DEFAULT));
            manager.send(RunApi.report(id, new RunningReport(id, null)));
            ReceiptJson receipt = manager.send(named(id, "host-run")).receipt();
            assertThat(manager.send(ReceiptApi.verify(receipt.encoded())).valid())
                    .isTrue();
            manager.send(RunApi.stopCapsule(id));
            assertThat(manager.list(RunApi.running()))
                    .noneMatch(it -> it.capsuleId().equals(id));
            manager.send(CapsuleApi.publish(new byte[1], "by the manager", "1"));

            assertThatThrownBy(() -> manager.send(PublishTokenApi.list())).hasMessageContaining("admin-token");
            assertThatThrownBy(() -> manager.send(CapsuleApi.remove(id))).hasMessageContaining("manager token");

            host.client().send(RunApi.serve(site(), "", true));
            String served = manager.list(RunApi.running())
                    .filter(it -> !it.reported())
                    .findFirst()
                    .orElseThrow()
                    .capsuleId();
            assertThatThrownBy(() -> manager.send(RunApi.stopCapsule(served)))
                    .isInstanceOf(AdminException.Refused.class);
            assertThat(manager.send(RunApi.running(served)).reported()).isFalse();
        }
    }

    @Test
    void aRetriedCallDoesNothingTwiceEvenAfterARestart() throws IOException {
        try (TestMesh alone = TestMesh.of(1).start()) {
            TestNode node = alone.node(1);
            Call<ExplanationJson> report =
                    TrustApi.report(TestMesh.address(host), "It has lied.").idempotencyKey("report");
            Call<PublishedJson> upload =
                    CapsuleApi.publish(new byte[1_000_000], "once", "1").idempotencyKey("upload");
            node.client().send(report);
            PublishedJson published = node.client().send(upload);
            node.client().send(CapsuleApi.remove(published.capsule().capsuleId()));
            node.restart();

            node.client().send(report);
            assertThat(node.client()
                            .send(TrustApi.explain(TestMesh.address(host)))
                            .tier())
                    .isEqualTo(5);
            assertThat(node.client().send(upload)).isEqualTo(published);
            assertThat(node.client()
                            .send(CapsuleApi.show(published.capsule().capsuleId()))
                            .held())
                    .isFalse();
            assertRefused(
                    node,
                    CapsuleApi.publish(new byte[1], "once", "1").idempotencyKey("upload"),
                    422,
                    ErrorCodes.KEY_REUSED);
        }
    }

    @Test
    void refusalsHaveCodesOfTheirOwnAndAdviseNoOptions() throws IOException {
        String id = publish("refusals");
        assertRefused(host, CapsuleApi.pin(id), 409, ErrorCodes.CAPSULE_NOT_HELD);
        assertRefused(host, CapsuleApi.withdraw(id), 409, ErrorCodes.NOT_OWN_CAPSULE);
        assertRefused(host, ReceiptApi.importReceipt("00"), 409, ErrorCodes.RECEIPT_INVALID);
        assertRefused(publisher, CapsuleApi.fetch(id, FetchOptions.DEFAULT), 409, ErrorCodes.CONFLICT);

        host.client().send(PeerApi.name(TestMesh.address(publisher), "taken"));
        assertRefused(host, PeerApi.name(TestMesh.address(reader), "taken"), 409, ErrorCodes.NAME_TAKEN);
        publisher.client().send(CapsuleApi.pin(id));
        assertRefused(publisher, CapsuleApi.remove(id), 409, ErrorCodes.IN_USE);

        assertThatThrownBy(() -> host.client().send(named(id, "executed"))).hasMessageContaining("--receipt");
        try (AdminClient program = AdminClient.ofDataFolder(host.folder())) {
            assertThatThrownBy(() -> program.send(named(id, "executed")))
                    .hasMessage("This node attests only a run record that it has run.");
        }
    }

    @Test
    void aFetchWithoutAFreePlaceIsToldWhenToTryAgain() throws IOException {
        try (TestMesh two = TestMesh.of(2)
                        .settings("--mesh.state.limits.max-transfers=1", "--mesh.state.limits.max-queued-transfers=0")
                        .start();
                AdminClient program = AdminClient.ofDataFolder(two.node(2).folder())) {
            two.awaitLinked();
            List<String> ids = IntStream.range(0, 3)
                    .mapToObj(number -> TestMesh.publishCapsule(two.node(1), new byte[1], "c" + number)
                            .capsule()
                            .capsuleId())
                    .toList();
            await().atMost(TestMesh.LIMIT)
                    .until(() -> TestMesh.capsuleIds(two.node(2)).containsAll(ids));
            two.node(1).stop();

            assertThatThrownBy(() -> ids.forEach(id -> program.send(CapsuleApi.fetch(id, FetchOptions.DEFAULT))))
                    .isInstanceOfSatisfying(AdminException.Refused.class, refused -> {
                        assertThat(refused.status()).isEqualTo(503);
                        assertThat(refused.retryAfter()).isPresent();
                        assertThat(refused).hasMessageContaining("already running or waiting");
                    });
        }
    }

    @Test
    void aReportEndsWithItsLease() {
        String id = publish("leased");
        assertRefused(host, RunApi.report(id, new RunningReport(id, null, 0L)), 400, ErrorCodes.BAD_SECONDS);
        host.client().send(RunApi.report(id, new RunningReport(id, null, 3_600L)));
        assertThat(host.client().send(RunApi.running(id)).expiresAtMillis()).isNotNull();
        host.client().send(RunApi.report(id, new RunningReport(id, null, 1L)));
        await().atMost(TestMesh.LIMIT)
                .until(() -> host.client()
                        .list(RunApi.running())
                        .noneMatch(it -> it.capsuleId().equals(id)));
    }

    private static String site() throws IOException {
        ByteArrayOutputStream site = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(site)) {
            zip.putNextEntry(new ZipEntry("index.html"));
            zip.write('a');
        }
        return TestMesh.publishCapsule(host, site.toByteArray(), "site")
                .capsule()
                .capsuleId();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "The result is 42."})
    void evidenceIsBoundToOneReceipt(String result) {
        String id = publish("proved program" + result);
        String other = publish("other program" + result);
        for (TestNode node : List.of(host, reader)) {
            List.of(id, other).forEach(it -> node.client().send(RunApi.report(it, new RunningReport(it, null))));
        }
        byte[] content = (host.client().send(ReceiptApi.runStatement(id)).text() + result).getBytes(UTF_8);
        String unproved =
                TestMesh.publishCapsule(host, content, "unproved").capsule().capsuleId();
        assertRefused(host, withEvidence(id, unproved), 422, ErrorCodes.PROOF_REQUIRED);
        String evidence = host.client()
                .send(CapsuleApi.withProof(
                        CapsuleApi.publish(content, "evidence", "1"),
                        KEY.prove(Hashes.sha256(content)).encode()))
                .capsule()
                .capsuleId();
        assertRefused(host, withEvidence(other, evidence), 422, ErrorCodes.PROOF_REQUIRED);
        ReceiptJson receipt = host.client().send(withEvidence(id, evidence)).receipt();
        assertThat(receipt.evidenceId()).isEqualTo(evidence);

        mesh.awaitEverywhere(evidence, receipt.receiptId());
        Call<CapsuleJson> check = ProofApi.evidence(receipt.receiptId()).query("fetch", true);
        if (!result.isEmpty()) {
            assertRefused(reader, check, 409, ErrorCodes.CAPSULE_NOT_HELD);
            TestMesh.fetch(reader, evidence);
        }
        assertThat(reader.client()
                        .send(CapsuleApi.requiring(check, List.of(KEY.name().toString())))
                        .capsuleId())
                .isEqualTo(evidence);
        assertRefused(
                reader,
                CapsuleApi.requiring(
                        check, List.of(TrapdoorKey.fromSeed(2).name().toString())),
                422,
                ErrorCodes.PROOF_REQUIRED);

        String replayed =
                reader.client().send(ReceiptApi.importReceipt(replay(receipt))).receiptId();
        assertRefused(reader, ProofApi.evidence(replayed), 422, ErrorCodes.PROOF_REQUIRED);
    }

    /** A published proof has a fixed journal, which cannot name this test's node, so the seal is made under a test release. */
    @ParameterizedTest
    @EnumSource(Zkvm.class)
    void aZkvmProofOfTheStatementIsEvidence(Zkvm zkvm, @TempDir Path work) throws IOException {
        TrapdoorZkvm prover = new TrapdoorZkvm(zkvm);
        Path releases = Files.writeString(work.resolve("releases.json"), prover.releaseFile());
        try (TestMesh two = TestMesh.of(2)
                .settings("--mesh.gateway.zkvm-releases=" + releases)
                .start()) {
            two.awaitLinked();
            TestNode runner = two.node(1);
            TestNode checker = two.node(2);
            String id = TestMesh.publishCapsule(runner, new byte[1], "program")
                    .capsule()
                    .capsuleId();
            runner.client().send(RunApi.report(id, new RunningReport(id, null)));
            byte[] journal =
                    runner.client().send(ReceiptApi.runStatement(id)).text().getBytes(UTF_8);
            String evidence = runner.mesh(
                            "capsule",
                            "publish",
                            Files.write(work.resolve("journal"), journal),
                            "--proof",
                            Files.write(work.resolve("seal"), prover.sealBytes(journal)),
                            "--program",
                            prover.name(),
                            "--releases",
                            releases)
                    .id();
            ReceiptJson receipt =
                    runner.client().send(withEvidence(id, evidence)).receipt();
            two.awaitEverywhere(evidence, receipt.receiptId());

            Call<CapsuleJson> check = ProofApi.evidence(receipt.receiptId()).query("fetch", true);
            assertThat(checker.client()
                            .send(CapsuleApi.requiring(check, List.of(prover.name())))
                            .capsuleId())
                    .isEqualTo(evidence);
            assertRefused(
                    checker,
                    CapsuleApi.requiring(check, List.of(zkvm.scheme() + ":" + "00".repeat(31) + "01")),
                    422,
                    ErrorCodes.PROOF_REQUIRED);
            String replayed = checker.client()
                    .send(ReceiptApi.importReceipt(replay(receipt)))
                    .receiptId();
            assertRefused(checker, ProofApi.evidence(replayed), 422, ErrorCodes.PROOF_REQUIRED);
        }
    }

    /** Returns a valid receipt in which another node says the same, and names the same evidence. */
    private static String replay(ReceiptJson original) {
        Attestation said = Receipt.decode(HexFormat.of().parseHex(original.encoded()))
                .asOptional()
                .orElseThrow()
                .attestation();
        IdentityKey thief = new IdentityKey(new byte[IdentityKey.SEED_BYTES]);
        ProverKey key = ProverKey.derive(new byte[32], said.realm());
        ChaumPedersen system = new ChaumPedersen();
        Statement statement = system.state(said, thief.nodeId(), key);
        BoundKey bound = new BoundKey(key, CommitmentBinding.sign(thief, said.realm(), key.commitment()));
        return HexFormat.of()
                .formatHex(new Receipt(
                                system.id(),
                                said,
                                statement.publicInputs(),
                                system.prove(statement, bound, new Random(1)))
                        .encode());
    }

    private static Call<MadeReceiptJson> withEvidence(String capsuleId, String evidenceId) {
        return ReceiptApi.prove(new NewReceiptJson(capsuleId, "host-run", null, evidenceId));
    }

    private static Call<MadeReceiptJson> named(String capsuleId, String kind) {
        return ReceiptApi.prove(new NewReceiptJson(capsuleId, kind, false));
    }

    private static String publish(String name) {
        PublishedJson published = TestMesh.publishCapsule(publisher, name.getBytes(UTF_8), name);
        mesh.awaitEverywhere(
                published.capsule().capsuleId(), published.receipt().receiptId());
        return published.capsule().capsuleId();
    }

    private static void assertRefused(TestNode node, Call<?> call, int status, String code) {
        assertThatThrownBy(() -> {
                    try (AdminClient client = AdminClient.ofDataFolder(node.folder())) {
                        client.send(call);
                    }
                })
                .isInstanceOfSatisfying(
                        AdminException.Refused.class,
                        refused -> assertThat(refused.status() + " " + refused.code())
                                .isEqualTo(status + " " + code));
    }
}
