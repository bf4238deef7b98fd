package org.nonos.mesh.proof.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.proof.formats.CircuitFilesTest.utf8;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.proof.attached.TrapdoorKey;
import org.nonos.mesh.proof.attached.TrapdoorZkvm;
import org.nonos.mesh.proof.attached.Zkvm;
import org.nonos.mesh.proof.attached.ZkvmReleases;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

class ZkvmFilesTest {

    private static final HexFormat HEX = HexFormat.of();
    private static final TrapdoorZkvm RISC0 = new TrapdoorZkvm(Zkvm.RISC0);
    private static final TrapdoorZkvm SP1 = new TrapdoorZkvm(Zkvm.SP1);

    /** This journal looks like hexadecimal text, but the text itself is what the program wrote. */
    private static final byte[] JOURNAL = utf8("cafe");

    private static final Bytes32 CONTENT = Hashes.sha256(JOURNAL);

    private static ProofSource source(byte[] proof, @Nullable String program, byte @Nullable [] journal) {
        return new ProofSource(
                new UserFile("p", proof),
                null,
                null,
                null,
                program,
                journal == null ? null : new UserFile("j", journal));
    }

    private static String attach(TrapdoorZkvm prover, byte[] proof, @Nullable String program) {
        return said(source(proof, program, null).attachTo(CONTENT, prover.releases()));
    }

    private static String said(Decoded<AttachedProof> result) {
        return result.asOptional().map(proof -> proof.name().toString()).orElseGet(result::toString);
    }

    @ParameterizedTest
    @EnumSource(Zkvm.class)
    void sealAndJournalAreReadAsBytesOrAsText(Zkvm zkvm) {
        TrapdoorZkvm prover = new TrapdoorZkvm(zkvm);
        for (UnaryOperator<byte[]> form : List.<UnaryOperator<byte[]>>of(
                bytes -> bytes,
                bytes -> utf8(HEX.formatHex(bytes)),
                bytes -> utf8("\uFEFF0x" + HEX.withUpperCase().formatHex(bytes) + "\r\n"))) {
            ProofSource source = source(form.apply(prover.sealBytes(JOURNAL)), prover.name(), form.apply(JOURNAL));
            assertThat(source.verifyJournal(prover.releases()).asOptional().map(AttachedProof::contentHash))
                    .contains(CONTENT);
        }
        assertThat(attach(prover, prover.sealBytes(new byte[1]), prover.name())).contains("false-proof");
        assertThat(attach(prover, prover.sealBytes(JOURNAL), zkvm.scheme() + ":" + Bytes32.ZERO.hex()))
                .contains("false-proof");
        assertThat(attach(prover, prover.sealBytes(JOURNAL), null)).contains("--program " + zkvm.scheme());
    }

    @Test
    void aBareSealIsTriedUnderTheAcceptedReleasesOnly() {
        byte[] bare = Arrays.copyOfRange(RISC0.sealBytes(JOURNAL), 4, 260);
        ZkvmReleases revoked = RISC0.releases()
                .extendedWith(utf8(
                        "{\"zkvm\": \"risc0\", \"release\": \"9\", \"prefix\": \"01020304\", \"revoked\": \"a flaw\"}"))
                .asOptional()
                .orElseThrow();

        assertThat(attach(RISC0, bare, "risc0:[0, 0, 0, 0, 0, 0, 0, 3523477504]"))
                .isEqualTo(RISC0.name());
        assertThat(said(source(bare, RISC0.name(), JOURNAL).verify(revoked))).contains("no accepted release");
        assertThat(attach(RISC0, bare, "risc0:[0,0,0,0,0,0,0,7818444800]")).contains("eight numbers");
        assertThat(attach(RISC0, bare, null)).contains("--program risc0");
        assertThat(attach(SP1, bare, SP1.name())).contains("proof.bytes()");
    }

    @Test
    void aSealMayLieInJsonWithItsImageIdAndJournal() {
        String json = "{\"seal\": \"0x%s\", \"image_id\": \"0x%s\", \"journal\": \"0x%s\"}"
                .formatted(HEX.formatHex(RISC0.sealBytes(JOURNAL)), TrapdoorZkvm.PROGRAM.hex(), HEX.formatHex(JOURNAL));

        assertThat(attach(RISC0, utf8(json), null)).isEqualTo(RISC0.name());
    }

    @Test
    void aReceiptNamesItsProgramAndJournal() {
        byte[] seal = RISC0.sealBytes(JOURNAL);
        String receipt = """
                {"inner": {"Groth16": {"seal": %s, "verifier_parameters": [67305985,0,0,0,0,0,0,0],
                 "claim": {"Value": {"pre": {"Pruned": [0,0,0,0,0,0,0,3523477504]}, "exit_code": {"Halted": 0}}}}},
                 "journal": {"bytes": [99,97,102,101]}}
                """.formatted(
                IntStream.range(4, seal.length).mapToObj(i -> seal[i] & 0xff).toList());

        assertThat(attach(RISC0, utf8(receipt), null)).isEqualTo(RISC0.name());
        assertThat(attach(RISC0, utf8(receipt), "risc0:" + CONTENT.hex()))
                .contains("the proof is about " + RISC0.name());
        assertThat(attach(RISC0, utf8(receipt), SP1.name())).contains("comes from RISC Zero");
        assertThat(attach(RISC0, utf8(receipt.replace("Halted", "Paused")), null))
                .contains("failed-run");
        assertThat(attach(RISC0, utf8(receipt.replace("Groth16", "Fake")), null))
                .contains("RISC0_DEV_MODE");
        assertThat(attach(RISC0, utf8(receipt.replace("Groth16", "Succinct")), null))
                .contains("STARK", "ProverOpts::groth16()");
    }

    @Test
    void aFixturesJournalCanHoldTheContentsHash() {
        byte[] journal = new ByteWriter().u32(7).bytes32(CONTENT).toArray();

        assertThat(attach(SP1, fixture(journal), SP1.name() + "@4")).isEqualTo(SP1.name() + "@4");
        assertThat(attach(SP1, fixture(journal), SP1.name() + "@5")).contains("other-content");
        assertThat(attach(SP1, fixture(journal), null)).contains("add its offset");
        assertThat(attach(SP1, fixture(Arrays.copyOf(journal, 313)), SP1.name() + "@4"))
                .contains("journal-too-long");
        assertThat(attach(SP1, SP1.sealBytes(journal), SP1.name() + "@4")).contains("--journal");
    }

    private static byte[] fixture(byte[] journal) {
        return utf8("{\"n\": 20, \"vkey\": \"0x%s\", \"publicValues\": \"0x%s\", \"proof\": \"0x%s\"}"
                .formatted(TrapdoorZkvm.PROGRAM.hex(), HEX.formatHex(journal), HEX.formatHex(SP1.sealBytes(journal))));
    }

    @Test
    void aSavedProofWithFiveInputsIsRead() {
        byte[] seal = SP1.sealBytes(JOURNAL);
        ByteWriter out = new ByteWriter().u32(0x03000000);
        Stream.of("1234", "1", "0", "10", "10", HEX.formatHex(seal, 4, seal.length), "00")
                .forEach(text -> out.i64(Long.reverseBytes(text.length())).bytes(utf8(text)));
        byte[] saved = out.bytes(Arrays.copyOf(seal, 32))
                .i64(Long.reverseBytes(4))
                .bytes(JOURNAL)
                .toArray();

        assertThat(attach(SP1, saved, null)).isEqualTo(SP1.name());
        assertThat(attach(SP1, Arrays.copyOf(saved, 200), null)).contains("ends too early");
        saved[0] = 2;
        assertThat(attach(SP1, saved, null)).contains("PLONK");
    }

    @ParameterizedTest
    @CsvSource({
        "ffffffff, 36, RISC0_DEV_MODE",
        "'', 0, SP1_PROVER=mock",
        "d4e8ecd2, 868, PLONK",
        "5a093a2f, 964, PLONK",
        "01, 220000, STARK",
        "01, 2000000, STARK",
        "f536085a, 260, revoked",
        "9f39696c, 260, revoked",
        "c101b42b, 260, revoked",
        "50bd1769, 260, revoked",
        "0e78f4db, 356, revoked",
        "11b6a09d, 260, revoked",
        "ef6cb709, 260, no known release",
        "4388a21c, 260, wrong length",
        "4388a21c01, 356, status 0",
        "4388a21c, 356, other constants",
        "73c457ba, 259, encode_seal"
    })
    void unsoundAndForeignProofsAreRefusedWithTheirCause(String start, int length, String message) {
        assertThat(attach(SP1, Arrays.copyOf(HEX.parseHex(start), length), SP1.name()))
                .contains(message);
    }

    @Test
    void aSwappedJournalAndACircuitsProofAreRecognised() {
        byte[] seal = Arrays.copyOf(HEX.parseHex("73c457ba"), 260);
        assertThat(said(source(JOURNAL, RISC0.name(), seal).verifyJournal(ZkvmReleases.builtIn())))
                .contains("these look swapped");
        assertThat(attach(RISC0, utf8(TrapdoorKey.fromSeed(1).proofJson(CONTENT)), null))
                .contains("a proof of a circuit");
    }
}
