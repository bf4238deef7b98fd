package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CheckedProofJson;
import org.nonos.mesh.admin.capsule.ProofApi;
import org.nonos.mesh.admin.capsule.ProofForm;
import org.nonos.mesh.admin.capsule.PublishedJson;
import org.nonos.mesh.admin.run.RunApi;
import org.nonos.mesh.admin.run.RunOptions;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.ctl.MeshCtl;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.demo.DemoProgram;
import org.nonos.mesh.proof.attached.ProvedReceipt;
import org.nonos.mesh.proof.attached.TrapdoorKey;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.service.publish.Publication;
import org.nonos.mesh.state.service.publish.Publisher;
import org.nonos.mesh.state.service.runtime.StateRuntime;

/** Users' own proofs go through the command and a mesh of three. The third node runs only what one key proves. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AttachedProofsIT {

    /** Fourteen inputs make the largest proof that can be attached. */
    private static final TrapdoorKey KEY = TrapdoorKey.fromSeed(1, 14);

    private static final String NAME = KEY.name().toString();
    private static final String OTHER = TrapdoorKey.fromSeed(2).name().toString();

    @TempDir
    Path work;

    private TestMesh mesh;
    private TestNode publisher;
    private TestNode reader;
    private TestNode strict;

    @BeforeAll
    void start() throws IOException {
        mesh = TestMesh.of(3)
                .processes(3)
                .settings(number -> number == 3
                        ? List.of("--mesh.gateway.required-proofs=" + NAME + "+0=42," + OTHER + "+0=1")
                        : List.of())
                .start();
        mesh.awaitLinked();
        publisher = mesh.node(1);
        reader = mesh.node(2);
        strict = mesh.node(3);
    }

    @AfterAll
    void stop() {
        mesh.close();
    }

    @Test
    void aLargeCapsuleIsReleasedOnlyUnderTheRequiredName() throws IOException {
        byte[] content = new byte[5_000_000];
        new Random(1).nextBytes(content);
        String id = publish("large.bin", content);
        awaitProofEverywhere(id, "verified");

        await("gossip has counted a proof")
                .atMost(TestMesh.LIMIT)
                .until(() -> new Figures(reader.client()).verified(ProvedReceipt.SYSTEM.text()) > 0);
        assertUnproven(id, OTHER);
        assertThatThrownBy(() -> reader.client().send(CapsuleApi.range(id, 0, 10)))
                .hasMessageContaining("all of its bytes");
        assertThat(reader.mesh("get", id, "--require", "").status()).isEqualTo(ExitCode.USAGE);
        assertThatThrownBy(() -> reader.client().send(CapsuleApi.requiring(CapsuleApi.show(id), List.of(""))))
                .hasMessageContaining("require");

        Typed got = reader.mesh("get", id, "--require", OTHER, "--require", NAME, "-o", work.resolve("got"));
        got.done();
        assertThat(work.resolve("got")).hasBinaryContent(content);
        assertThat(got.err()).contains(NAME).doesNotContain("nobody here");
        assertThat(reader.mesh("get", id, "-o", work.resolve("again")).err())
                .contains(NAME, "nobody here has chosen to trust");
        for (Call<?> call : List.of(
                CapsuleApi.content(id),
                RunApi.start(id, new byte[0], RunOptions.DEFAULT),
                RunApi.serve(id, "", false))) {
            assertThatThrownBy(() -> reader.client().send(CapsuleApi.requiring(call, List.of(OTHER))))
                    .hasMessageContaining("requirement is not met");
        }
        assertThat(reader.mesh("seed", id, "--require", NAME).done()).contains("pinned");
    }

    @Test
    void fixedInputsAreEnforcedByEveryVerbAndFollow() throws IOException {
        String id = publish("verdict.txt", new byte[] {7});
        String link =
                publisher.client().send(ZoneApi.setLabel("audit", "stable", id)).link();
        awaitProofEverywhere(id, "bound");
        reader.mesh("name", "add", "audit", link).done();
        Path folder = work.resolve("followed");

        assertUnproven(id, NAME + "+0=1");
        assertThat(reader.mesh("seed", "stable.audit", "--follow", "--require", NAME + "+0=1")
                        .refused())
                .contains("has 42 in public input 0");
        reader.mesh("seed", "stable.audit", "--follow", "--require", NAME + "+0=42")
                .done();

        // The node now holds the capsule, which must not exempt it.
        assertThat(reader.mesh("follow", "stable.audit", "-o", folder, "--once", "--require", NAME + "+0=1")
                        .refused())
                .contains("has 42 in public input 0");
        assertThat(folder.resolve("verdict.txt")).doesNotExist();
        reader.mesh("follow", "stable.audit", "-o", folder, "--once", "--require", NAME + "+0=42")
                .done();
        assertThat(folder.resolve("verdict.txt")).exists();
        reader.mesh("capsule", "stop", "stable.audit").done();
    }

    @Test
    void theProversFilesGoInByRestAndComeOutAtAnotherNode() {
        byte[] content = {8};
        Bytes32 hash = Hashes.sha256(content);
        ProofForm form = new ProofForm(KEY.prove(hash).equation().points().toArray())
                .key(KEY.keyJson().getBytes(StandardCharsets.UTF_8), 1, 2)
                .inputs(KEY.inputsJson(hash).getBytes(StandardCharsets.UTF_8));
        CheckedProofJson checked = publisher.client().send(ProofApi.check(form));
        String id = publisher
                .client()
                .send(CapsuleApi.withProof(CapsuleApi.publish(content, "form", "1"), checked.toBytes()))
                .capsule()
                .capsuleId();
        awaitProofEverywhere(id, "bound");

        assertThat(reader.mesh("capsule", "export-proof", id, "-o", work).done())
                .contains(NAME, hash.hex());
        assertThat(work.resolve("verification_key.json")).hasContent(KEY.keyJson());
        assertThat(work.resolve("proof.json")).hasContent(KEY.proofJson(hash));
        assertThat(work.resolve("public.json")).hasContent(KEY.inputsJson(hash));
        assertThat(reader.mesh("capsule", "export-proof", id, "-o", work).refused())
                .contains("exists already");
    }

    @Test
    void aProvedSiteIsReadInPartAndServed() throws IOException {
        byte[] page = new byte[100_000];
        new Random(2).nextBytes(page);
        ByteArrayOutputStream site = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(site)) {
            zip.putNextEntry(new ZipEntry("index.html"));
            zip.write(page);
        }
        String id = publish("site.zip", site.toByteArray());
        awaitProofEverywhere(id, "verified");

        reader.mesh("get", id + "/index.html", "--require", NAME, "-o", work.resolve("page"))
                .done();
        assertThat(work.resolve("page")).hasBinaryContent(page);
        assertThat(reader.mesh("capsule", "start", id, "--require", NAME).done())
                .startsWith("http://");
    }

    @Test
    void aNodeRefusesToPublishAFalseProofOrOneAboutOtherBytes() {
        byte[] content = {1};
        Map.of(KEY.falseProof(Hashes.sha256(content)), "refuses the proof", KEY.prove(Hashes.sha256()), "other bytes")
                .forEach((proof, cause) -> assertThatThrownBy(() -> publisher
                                .client()
                                .send(CapsuleApi.withProof(CapsuleApi.publish(content, "forged", "1"), proof.encode())))
                        .hasMessageContaining(cause));

        assertThat(publisher.mesh("capsule", "list").done()).doesNotContain("forged");
    }

    @Test
    void aDishonestPublishersProofAboutOtherBytesLeavesNoFile() throws Exception {
        Publisher inside = ((InProcessNode) publisher)
                .bean("stateRuntime", StateRuntime.class)
                .engine()
                .publisher();
        Publication draft = inside.begin("moved", "1", Coding.FOUR_PLUS_TWO);
        draft.add(ByteBuffer.allocate(100_000));
        // A proof that is attached this late is compared with no bytes at all.
        draft.attach(KEY.prove(Hashes.sha256()));
        String id = inside.finish("moved", "1", draft)
                .capsule()
                .manifest()
                .capsuleId()
                .hex();
        inside.end(draft);
        awaitProofEverywhere(id, "verified");

        assertUnproven(id, NAME);
        assertThat(reader.mesh("get", id, "-o", work.resolve("moved")).refused())
                .contains("other bytes");
    }

    @Test
    void aStrictNodeRunsOnlyWhatItsKeyProves() throws IOException {
        PublishedJson plain = TestMesh.publishCapsule(publisher, DemoProgram.module(), "plain.wasm");
        String plainId = plain.capsule().capsuleId();
        String proved = publish("proved.wasm", DemoProgram.module());
        mesh.awaitEverywhere(plainId, plain.receipt().receiptId());
        awaitProofEverywhere(proved, "bound");

        byte[] failedCheck = TrapdoorKey.fromSeed(2)
                .prove(Hashes.sha256(DemoProgram.module()))
                .encode();
        String failed = strict.client()
                .send(CapsuleApi.withProof(CapsuleApi.publish(DemoProgram.module(), "failed.wasm", "1"), failedCheck))
                .capsule()
                .capsuleId();
        assertThat(strict.mesh("capsule", "run", failed).refused()).contains("has 42 in public input 0");
        assertUnproven(plainId, NAME);
        Typed refused = strict.mesh("capsule", "run", plainId);
        assertThat(refused.refused()).contains("mesh.gateway.required-proofs");
        assertThat(refused.status()).isEqualTo(ExitCode.UNPROVEN);
        assertThat(strict.mesh("capsule", "run", proved, "--require", NAME).done())
                .isEqualTo(DemoProgram.GREETING.strip());
    }

    @Test
    void thePageNamesTheKeyAndChecksTheBytesBeforeItSavesThem(@TempDir(cleanup = CleanupMode.NEVER) Path profile)
            throws IOException {
        Assumptions.assumeTrue(Browser.program().isPresent(), "skipped without Chromium and chromedriver");
        String id = publish("minutes.bin", new byte[100_000]);
        try (Browser browser = Browser.start(Browser.program().orElseThrow(), profile)) {
            PageUser user = new PageUser(browser);
            browser.open(reader.client().loginUrl());
            awaitProofEverywhere(id, "verified");
            user.get(id);
            user.sees(".found", NAME, "Nobody here has chosen to trust");
            user.press(".found", "Fetch and check");
            user.sees(".found", "holds for these bytes");
            user.review("proof");
            assertThat(user.download(work, "minutes.bin")).hasSize(100_000);

            user.press("nav", "Operator");
            user.press("#parts", "State");
            user.press("#capsules", "Proof… minutes.bin");
            user.sees("#details", NAME, "Nobody here has chosen to trust");
        }
    }

    /** A row without a cause of refusal must reach every node. Paths are relative to the row's folder. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            circom-own/factors,       payload.txt,       proof.json,           verification_key.json, public.json,
            snarkjs/multiplier,       public.json,       proof.json,           verification_key.json, public.json, input
            snarkjs/sudoku-81-inputs, public.json,       proof.json,           verification_key.json, public.json, inputs
            gnark/cubic,              groth16.pub,       groth16.proof,        groth16.vk,            groth16.pub, input
            risc0/v3.0,               journal.bin,       seal.bin,             image-id.txt,,
            risc0/v2.1-revoked,       journal.bin,       seal.bin,             image-id.txt,,                      RISC Zero 2.1
            risc0/v2.0-revoked,       journal.bin,       seal.bin,             image-id.txt,,                      RISC Zero 2.0
            risc0/v1.2-receipt-json,  image-id.txt,      receipt.json,         image-id.txt,,                      RISC Zero 1.2
            sp1/v6.1,                 public-values.bin, proof.bin,            program-vkey.txt,,
            sp1/v5,                   public-values.bin, proof.bin,            program-vkey.txt,,
            sp1/v6.0-revoked,         public-values.bin, groth16-fixture.json, program-vkey.txt,,                  SP1 6.0
            sp1/v4-revoked,           public-values.bin, proof.bin,            program-vkey.txt,,                  SP1 4
            """)
    void realProofsTravelOrAreRefused(
            Path sample, String content, String proof, String key, @Nullable String inputs, @Nullable String cause)
            throws IOException {
        String vectors = System.getProperty("published.vectors", System.getenv().getOrDefault("PUBLISHED_VECTORS", ""));
        Assumptions.assumeFalse(vectors.isEmpty(), "skipped: neither published.vectors nor PUBLISHED_VECTORS is set");
        Path folder = Path.of("..").resolve(vectors).resolve("proofs-bn254").resolve(sample);
        String program = inputs == null
                ? sample.getName(0) + ":"
                        + Files.readString(folder.resolve(key)).strip()
                : null;

        Typed published = program == null
                ? publish(folder.resolve(content), folder.resolve(proof), folder.resolve(key), folder.resolve(inputs))
                : publisher.mesh(
                        "capsule",
                        "publish",
                        folder.resolve(content),
                        "--proof",
                        folder.resolve(proof),
                        "--program",
                        program);

        if (cause != null) {
            assertThat(published.refused()).contains(cause);
            return;
        }
        String name = program != null
                ? program
                : StandardStreams.capture(() ->
                                MeshCtl.run("proof", "id", folder.resolve(key).toString(), "--hash-inputs", "1,2"))
                        .done();
        awaitProofEverywhere(published.id(), "bound");
        assertUnproven(published.id(), NAME);
        strict.mesh("get", published.id(), "--require", name, "-o", work.resolve("got"))
                .done();
        assertThat(work.resolve("got")).hasSameBinaryContentAs(folder.resolve(content));
    }

    /** Every verb must end with the documented status, and leave neither a file nor a copy. */
    private void assertUnproven(String id, String name) throws IOException {
        Path empty = Files.createTempDirectory(work, "empty");
        assertThat(List.of(
                        reader.mesh("get", id, "--require", name, "-o", empty.resolve("out")),
                        reader.mesh("capsule", "fetch", id, "--require", name, "-o", empty.resolve("out")),
                        reader.mesh("capsule", "run", id, "--require", name),
                        reader.mesh("capsule", "start", id, "--require", name),
                        reader.mesh("seed", id, "--require", name)))
                .allMatch(typed -> typed.status() == ExitCode.UNPROVEN);
        assertThat(empty).isEmptyDirectory();
        assertThat(reader.folder().resolve("state/content", id.substring(0, 2), id))
                .doesNotExist();
    }

    private String publish(String name, byte[] content) throws IOException {
        Bytes32 hash = Hashes.sha256(content);
        return publish(
                        Files.write(work.resolve(name), content),
                        Files.writeString(work.resolve("proof.json"), KEY.proofJson(hash)),
                        Files.writeString(work.resolve("key.json"), KEY.keyJson()),
                        Files.writeString(work.resolve("public.json"), KEY.inputsJson(hash)))
                .id();
    }

    private Typed publish(Path content, Path proof, Path key, Path inputs) {
        return publisher.mesh(
                "capsule",
                "publish",
                content,
                "--proof",
                proof,
                "--key",
                key,
                "--inputs",
                inputs,
                "--hash-inputs",
                "1,2");
    }

    private void awaitProofEverywhere(String id, String state) {
        for (TestNode node : List.of(reader, strict)) {
            await("the proof is " + state)
                    .atMost(TestMesh.LIMIT)
                    .until(() -> node.client()
                            .list(CapsuleApi.list())
                            .anyMatch(capsule -> capsule.capsuleId().equals(id)
                                    && capsule.proof() != null
                                    && capsule.proof().state().equals(state)));
        }
    }
}
