package org.nonos.mesh.proof.attached;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

class FixedValuesTest {

    private static final Bytes32 CONTENT = Hashes.sha256();
    private static final TrapdoorKey KEY = TrapdoorKey.fromSeed(1, 4);
    private static final AttachedProof PROOF = KEY.prove(CONTENT);
    private static final TrapdoorZkvm ZKVM = new TrapdoorZkvm(Zkvm.RISC0);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NAME+0=42             | is met
            NAME+3=LAST+0=0x2A    | is met
            NAME 0=42 3=LAST      | is met
            NAME+0=1,NAME+0=42    | is met
            NAME+0=1              | has 42 in public input 0
            NAME 0=1              | has 42 in public input 0
            NAME+0=42+3=1         | in public input 3
            NAME+4=0              | has no public input 4
            OTHER+0=42            | proof uses groth16
            NAME+0=4 2            | must be written
            NAME+0=42,3=1         | must be written
            NAME+                 | must be written
            NAME+0=               | must be written
            NAME+0=-1             | must be written
            NAME+0=42+0=1         | overlaps another
            NAME+1=5              | overlaps the content's hash
            NAME+14=0             | from 0 to 13
            """)
    void aCircuitsInputsMustHaveTheFixedValues(String typed, String expected) {
        String requirement = typed.replace("NAME", KEY.name().toString())
                .replace("OTHER", "groth16:" + CONTENT.hex() + "@1,2")
                .replace("LAST", PROOF.inputs().getLast().toString());

        assertThat(judge(requirement, PROOF)).contains(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            @2+0=01ab+34=0xFF | is met
            @2 1=ab           | is met
            @2+0=00           | has 01 at byte 0
            @2+34=ff00        | only 35 bytes
            @3+0=01           | proof uses risc0
            @2+0=1            | two digits for each byte
            @2+1=abe3         | overlaps the content's hash
            @2+0=01ab+1=ab    | overlaps another
            @2+311=0000       | within the 312 bytes
            +0=01             | only in a name with an offset
            """)
    void aProgramsJournalMustHaveTheFixedBytes(String suffix, String expected) {
        assertThat(judge(ZKVM.name() + suffix, programProof())).contains(expected);
    }

    @Test
    void aValueIsNotReducedModuloTheGroupsOrder() {
        assertThat(judge(
                        KEY.name() + "+0="
                                + Curve.BN254.order().add(PROOF.inputs().getFirst()),
                        PROOF))
                .contains("has 42");
    }

    @Test
    void aNameHasOneSpelling() {
        assertThat(ProofName.parse(KEY.name() + " + 3=0x10 + 0=007")
                        .asOptional()
                        .orElseThrow())
                .hasToString(KEY.name() + "+0=7+3=16");
    }

    @Test
    void openValuesArePointedOut() {
        assertThat(OpenValues.warning(PROOF).orElseThrow()).contains("inputs 0, 3.");
        assertThat(OpenValues.warning(programProof()).orElseThrow()).contains("+0=HEX");
        assertThat(OpenValues.warning(
                        ProofName.parse(KEY.name() + "+0=1+3=1").asOptional().orElseThrow(), KEY.key()))
                .isEmpty();
    }

    private static AttachedProof programProof() {
        byte[] journal = new ByteWriter().u16(0x01ab).bytes32(CONTENT).u8(0xff).toArray();
        return AttachedProof.ofProgram(
                        new ProofName.OfProgram(Zkvm.RISC0, TrapdoorZkvm.PROGRAM, OptionalInt.of(2)),
                        ZKVM.seal(journal, TrapdoorZkvm.ROOT),
                        journal,
                        CONTENT)
                .asOptional()
                .orElseThrow();
    }

    /** Spring splits settings and query parameters at every comma. */
    private static String judge(String typed, AttachedProof proof) {
        Decoded<ProofRequirement> parsed = ProofRequirement.parse(List.of(typed.split(",")));
        return parsed.asOptional()
                .map(it -> it.unmetBy(Optional.of(proof), ZKVM.releases()).orElse("is met"))
                .orElseGet(parsed::toString);
    }
}
