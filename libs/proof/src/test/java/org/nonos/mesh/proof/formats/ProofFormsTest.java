package org.nonos.mesh.proof.formats;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.proof.attached.CircuitKey;
import org.nonos.mesh.proof.attached.CircuitProof;
import org.nonos.mesh.proof.attached.SnarkjsWriter;
import org.nonos.mesh.proof.attached.ZkvmReleases;
import org.nonos.mesh.proof.bls.G1Point;
import org.nonos.mesh.proof.bls.G2Point;
import org.nonos.mesh.proof.bls.Scalar;
import org.nonos.mesh.proof.bn254.Bn254;
import org.nonos.mesh.proof.groth16.GeneralKey;
import org.nonos.mesh.proof.groth16.Groth16Proof;
import org.nonos.mesh.proof.groth16.SnarkjsFiles;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Reads examples/proof/sample in the forms of other provers. snarkjs wrote solidity-calldata.txt, and the other files were converted
 * by scripts that share no code with the readers.
 */
class ProofFormsTest {

    private static final Path SAMPLE = Path.of("../../examples/proof/sample");
    private static final Path FORMS = Path.of("src/test/resources/proof-forms");

    @ParameterizedTest
    @CsvSource(textBlock = """
            arkworks-key.hex,      arkworks-proof.hex,       arkworks-inputs.hex
            arkworks-raw-key.hex,  arkworks-raw-proof.hex,   public.json
            gnark-key.json,        gnark-proof.json,         gnark-witness.json
            zokrates-key.json,     zokrates-proof.json,
            verification_key.json, solidity-calldata.txt,
            gnark-key.json,        solidity-call.hex,
            verification_key.json, eight-numbers-proof.json, public.json
            verification_key.json, semaphore-proof.json,     public.json
            """)
    void everyFormGivesTheSameProof(String key, String proof, @Nullable String inputs) throws IOException {
        assertThat(read(file(key), file(proof), inputs == null ? null : file(inputs)))
                .isEqualTo(sample());
    }

    @Test
    void zeroBytesMayFollowJson() throws IOException {
        assertThat(read(file("verification_key.json"), padded("proof.json"), padded("public.json")))
                .isEqualTo(sample());
    }

    /** The pattern is replaced in the key and in the proof. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            verification_key.json | swapped-b-proof.json     | public.json        | ^            | ''          | Solidity's order
            verification_key.json | semaphore-proof.json     |                    | ^            | ''          | Keccak
            verification_key.json | eight-numbers-proof.json |                    | ^            | ''          | does not contain the public inputs
            verification_key.json | proof.json               | gnark-witness.json | ^            | ''          | input.json
            zokrates-key.json     | zokrates-proof.json      |                    | g16          | gm17        | GM17
            zokrates-key.json     | zokrates-proof.json      |                    | bn128        | bw6_761     | its curve is neither
            zokrates-key.json     | zokrates-proof.json      |                    | 0x0404       | 0x0405      | not on the curve
            zokrates-key.json     | solidity-calldata.txt    |                    | 0x0404       | 0x0405      | not on the curve
            zokrates-key.json     | solidity-calldata.txt    |                    | 00ca1        | 00ca2       | false-proof
            gnark-key.json        | gnark-proof.json         | public.json        | ted": ..     | ted": [[1]] | api.Commit
            gnark-key.json        | gnark-proof.json         | public.json        | ments": ..   | ments": [1] | api.Commit
            gnark-key.json        | gnark-proof.json         | public.json        | Krs          | LRO         | PLONK
            gnark-key.json        | gnark-proof.json         | public.json        | "Ar"         | "first"     | is not laid out as a proof
            arkworks-key.hex      | arkworks-proof.hex       | public.json        | $            | 00          | PreparedVerifyingKey
            """)
    void aRefusalNamesItsCause(
            String key, String proof, @Nullable String inputs, String pattern, String replacement, String cause)
            throws IOException {
        assertThat(read(
                                edited(key, pattern, replacement),
                                edited(proof, pattern, replacement),
                                inputs == null ? null : file(inputs))
                        .toString())
                .contains(cause);
    }

    @Test
    void gnarksNegativeNumbersCountDownFromTheOrder() throws IOException {
        Decoded<CircuitProof> read = CircuitFiles.read(
                file("gnark-key.json"), file("proof.json"), edited("gnark-witness.json", "3233", "-1"), "");

        assertThat(read.asOptional().orElseThrow().inputs()).startsWith(Bn254.ORDER.subtract(BigInteger.ONE));
    }

    @Test
    void aProofOverTheOtherCurveIsExportedAsItWasRead() {
        G1Point one = G1Point.generator();
        G2Point two = G2Point.generator();
        Scalar factor = Scalar.ONE.plus(Scalar.ONE);
        GeneralKey key =
                new GeneralKey(one, two, two.times(factor), two.times(factor.inverse()), List.of(one.times(factor)));
        Groth16Proof points = new Groth16Proof(one, two, one.times(factor));
        CircuitProof proof = new CircuitProof(CircuitKey.of(key), points.encode(), List.of());

        assertThat(SnarkjsWriter.key(proof.key()).strip()).isEqualTo(SnarkjsFiles.write(key));
        assertThat(SnarkjsWriter.proof(proof).strip()).isEqualTo(SnarkjsFiles.write(points));
    }

    private static Decoded<AttachedProof> sample() throws IOException {
        Decoded<AttachedProof> sample = read(file("verification_key.json"), file("proof.json"), file("public.json"));
        assertThat(sample.asOptional().map(AttachedProof::contentHash))
                .contains(Hashes.sha256(file("payload.txt").bytes()));
        return sample;
    }

    private static Decoded<AttachedProof> read(UserFile key, UserFile proof, @Nullable UserFile inputs) {
        return new ProofSource(proof, key, inputs, "1,2", null, null).verify(ZkvmReleases.builtIn());
    }

    private static UserFile padded(String name) throws IOException {
        return new UserFile(name, Arrays.copyOf(file(name).bytes(), 1024));
    }

    private static UserFile edited(String name, String pattern, String replacement) throws IOException {
        return new UserFile(
                name,
                CircuitFilesTest.utf8(
                        new String(file(name).bytes(), StandardCharsets.UTF_8).replaceFirst(pattern, replacement)));
    }

    private static UserFile file(String name) throws IOException {
        return new UserFile(
                name, Files.readAllBytes((Files.exists(FORMS.resolve(name)) ? FORMS : SAMPLE).resolve(name)));
    }
}
