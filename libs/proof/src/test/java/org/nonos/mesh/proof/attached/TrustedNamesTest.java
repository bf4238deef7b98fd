package org.nonos.mesh.proof.attached;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

class TrustedNamesTest {

    private static final Bytes32 INPUT = Hashes.sha256(new byte[1]);
    private static final Bytes32 OUTPUT = Hashes.sha256(new byte[2]);
    private static final byte[] JOURNAL =
            Arrays.copyOf(new ByteWriter().bytes32(INPUT).bytes32(OUTPUT).toArray(), AttachedProof.MAX_JOURNAL_BYTES);

    @ParameterizedTest
    @EnumSource(Zkvm.class)
    void aProgramsInputCannotPassAsItsOutput(Zkvm zkvm) {
        TrapdoorZkvm prover = new TrapdoorZkvm(zkvm);

        assertThat(unmet(prover, prove(prover, TrapdoorZkvm.ROOT, 32, OUTPUT), prover.releases()))
                .isEmpty();
        assertThat(unmet(prover, prove(prover, TrapdoorZkvm.ROOT, 0, INPUT), prover.releases()))
                .contains("@0, but ");
        assertThat(prove(prover, TrapdoorZkvm.ROOT, 32, INPUT).refusalCode()).isEqualTo("other-content");
    }

    @ParameterizedTest
    @EnumSource(Zkvm.class)
    void aValidProofUnderAnotherKeyOrRootDoesNotEarnAProgramsName(Zkvm zkvm) {
        TrapdoorZkvm prover = new TrapdoorZkvm(zkvm);
        TrapdoorZkvm impostor = new TrapdoorZkvm(zkvm, TrapdoorKey.fromSeed(10, 5));
        ZkvmReleases ofOtherZkvm = new TrapdoorZkvm(zkvm == Zkvm.SP1 ? Zkvm.RISC0 : Zkvm.SP1).releases();

        assertThat(unmet(prover, prove(impostor, TrapdoorZkvm.ROOT, 32, OUTPUT), prover.releases()))
                .contains("shows nothing");
        assertThat(unmet(prover, prove(prover, Bytes32.ZERO, 32, OUTPUT), prover.releases()))
                .contains("shows nothing");
        assertThat(unmet(prover, prove(prover, TrapdoorZkvm.ROOT, 32, OUTPUT), ofOtherZkvm))
                .contains("shows nothing");
        assertThat(unmet(prover, prove(prover, TrapdoorZkvm.ROOT, 32, OUTPUT), ZkvmReleases.builtIn()))
                .contains("no known release");
    }

    @Test
    void anOperatorCanRevokeAReleaseButNotRestoreOne() {
        TrapdoorZkvm prover = new TrapdoorZkvm(Zkvm.SP1);
        ZkvmReleases table = extend(prover.releases(), "'prefix': '01020304', 'revoked': 'it is broken'")
                .then(revoked -> extend(revoked, "'prefix': '01020304', 'keyOf': 'a4594c59'"))
                .asOptional()
                .orElseThrow();

        assertThat(unmet(prover, prove(prover, TrapdoorZkvm.ROOT, 32, OUTPUT), table))
                .contains("SP1 9, which is revoked: it is broken");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'prefix': 'a4594c59', 'keyOf': 'a4594c59', 'revokd': 'x' | a field is unknown
            'prefix': 'a4594c59', 'revoked': false                   | gives the reason
            'prefix': '0102'                                         | 8 hexadecimal digits
            'prefix': '01020304'                                     | mesh proof id --json
            'prefix': '01020304', 'keyOf': '4388a21c'                | recursionRoot must
            'prefix': '4388a21c', 'keyOf': 'a4594c59'                | already belongs to SP1 6.1
            """)
    void aMistakeInTheTableIsNamed(String fields, String message) {
        assertThat(extend(ZkvmReleases.builtIn(), fields).toString()).contains("entry 1", message);
    }

    @Test
    void namesAreReadAsPeopleAndSettingsWriteThem() {
        String id = INPUT.hex();
        List<String> typed = List.of(
                "groth16:" + id + "@1", "2", " \"RISC0:0x" + id.toUpperCase(Locale.ROOT) + "\", sp1:" + id + "@32\r\n");

        assertThat(ProofRequirement.parse(typed).asOptional().orElseThrow().anyOf())
                .map(ProofName::toString)
                .containsExactly("groth16:" + id + "@1,2", "risc0:" + id, "sp1:" + id + "@32");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ",",
                "ID",
                "plonk:ID",
                "groth16:ID",
                "groth16:ID@1,1",
                "groth16:ID@1,14",
                "sp1:ID@",
                "sp1:ID@281",
                "sp1:ID0",
                "risc0:ID@1,2"
            })
    void anIncompleteNameNeverBecomesAWeakerRequirement(String typed) {
        assertThat(ProofRequirement.parse(List.of(typed.replace("ID", INPUT.hex())))
                        .isOk())
                .isFalse();
    }

    private static Decoded<ZkvmReleases> extend(ZkvmReleases table, String fields) {
        return table.extendedWith(("[{'zkvm': 'sp1', 'release': '9', " + fields + "}]")
                .replace('\'', '"')
                .getBytes(StandardCharsets.UTF_8));
    }

    /** The proof takes the way through its encoding and a relay's check. */
    private static Decoded<AttachedProof> prove(TrapdoorZkvm prover, Bytes32 root, int offset, Bytes32 content) {
        ProofName.OfProgram name = new ProofName.OfProgram(prover.zkvm(), TrapdoorZkvm.PROGRAM, OptionalInt.of(offset));
        return AttachedProof.ofProgram(name, prover.seal(JOURNAL, root), JOURNAL, content)
                .then(proof -> AttachedProof.decode(proof.encode()))
                .then(new AttachedProofVerifier()::verify);
    }

    private static String unmet(TrapdoorZkvm prover, Decoded<AttachedProof> proof, ZkvmReleases table) {
        return ProofRequirement.parse(List.of(prover.name() + "@32"))
                .asOptional()
                .orElseThrow()
                .unmetBy(proof.asOptional(), table)
                .orElse("");
    }
}
