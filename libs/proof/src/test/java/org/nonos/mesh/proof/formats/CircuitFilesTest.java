package org.nonos.mesh.proof.formats;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.proof.attached.TrapdoorKey;
import org.nonos.mesh.proof.attached.ZkvmReleases;
import org.nonos.mesh.proof.bls.G1Point;
import org.nonos.mesh.proof.bls.G2Point;
import org.nonos.mesh.proof.bn254.Bn254;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

class CircuitFilesTest {

    private static final Bytes32 CONTENT = Hashes.sha256();
    private static final TrapdoorKey KEY = TrapdoorKey.fromSeed(1);
    private static final AttachedProof PROOF = KEY.prove(CONTENT);

    private byte[] key = utf8(KEY.keyJson());
    private byte[] proof = utf8(KEY.proofJson(CONTENT));
    private byte[] inputs = utf8(KEY.inputsJson(CONTENT));

    private Decoded<AttachedProof> attach() {
        return new ProofSource(
                        new UserFile("p", proof), new UserFile("k", key), new UserFile("i", inputs), "1, 2", null, null)
                .attachTo(CONTENT, ZkvmReleases.builtIn());
    }

    @Test
    void filesFromWindowsAndAProofThatNamesNoCurveAreRead() {
        key = utf8("\uFEFF" + KEY.keyJson().replace("\n", "\r\n"));
        proof = utf8(KEY.proofJson(CONTENT).replace(", \"curve\": \"bn128\"", ""));
        inputs = KEY.inputsJson(CONTENT).getBytes(StandardCharsets.UTF_16);
        assertThat(attach()).isEqualTo(Decoded.ok(PROOF));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void gnarksFilesGiveTheSameProofAndName(boolean compressed) {
        key = gnarkKey(compressed).i64(0).toArray();
        byte[] binary = gnarkProof(compressed)
                .u32(0)
                .bytes(new byte[compressed ? 32 : 64])
                .toArray();
        proof = utf8("\uFEFF0x" + HexFormat.of().formatHex(binary) + "\r\n");
        inputs = witness(3, 0);
        assertThat(attach()).isEqualTo(Decoded.ok(PROOF));
    }

    @Test
    void gnarksSecretsAndCommitmentsAreRefusedByName() {
        inputs = witness(2, 1);
        assertThat(attach().toString()).contains("i is refused", "witness.Public()");
        proof = gnarkProof(true).u32(1).bytes(new byte[64]).toArray();
        assertThat(attach().toString()).contains("p is refused", "api.Commit");
        key = gnarkKey(true).u32(1).i64(1).toArray();
        assertThat(attach().toString()).contains("k is refused", "api.Commit");
    }

    @Test
    void plonkIsRefusedByName() {
        proof = utf8("{\"A\": [], \"protocol\": \"plonk\", \"curve\": \"bn128\"}");
        assertThat(attach().toString()).contains("PLONK", "snarkjs groth16 prove");
        proof = gnarkProof(true)
                .bytes(gnarkProof(true).toArray())
                .u32(6)
                .bytes(new byte[260])
                .toArray();
        assertThat(attach().toString()).contains("PLONK", "groth16.Prove");
        key = new ByteWriter()
                .i64(8)
                .bytes(Bn254.bytes(BigInteger.valueOf(8).modInverse(Bn254.ORDER)))
                .toArray();
        assertThat(attach().toString()).contains("k is refused", "PLONK");
    }

    @Test
    void swappedFilesAreCalledSwapped() {
        proof = witness(3, 0);
        inputs = utf8(KEY.proofJson(CONTENT));
        assertThat(attach().toString()).contains("these look swapped: p holds public inputs", "--proof");
    }

    @Test
    void tooManyInputsAndAnUnconstrainedInputHaveARemedy() {
        inputs = utf8(Collections.nCopies(65, 1).toString());
        assertThat(attach().toString()).contains("65 public inputs", "Hash them");
        key = utf8(KEY.keyJson().replaceFirst("\"IC\": \\[\\[.*?]", "\"IC\": [[\"0\", \"1\", \"0\"]"));
        assertThat(attach().toString()).contains("Constrain every input");
    }

    @Test
    void aProofOnTheOtherCurveIsNamed() {
        proof = new ByteWriter()
                .bytes(G1Point.generator().encode())
                .bytes(G2Point.generator().encode())
                .bytes(G1Point.generator().encode())
                .bytes(new byte[52])
                .toArray();
        assertThat(attach().toString()).contains("k uses the curve BN254, but p uses BLS12-381");
    }

    private static ByteWriter gnarkKey(boolean compressed) {
        ByteReader in = new ByteReader(KEY.key().encode());
        in.u16();
        byte[] alpha = point(in, 64, compressed);
        ByteWriter out = new ByteWriter()
                .bytes(alpha)
                .bytes(alpha)
                .bytes(point(in, 128, compressed))
                .bytes(point(in, 128, compressed))
                .bytes(alpha)
                .bytes(point(in, 128, compressed))
                .u32(4);
        while (in.remaining() > 0) {
            out.bytes(point(in, 64, compressed));
        }
        return out;
    }

    private static ByteWriter gnarkProof(boolean compressed) {
        ByteReader in = new ByteReader(PROOF.equation().points().toArray());
        return new ByteWriter()
                .bytes(point(in, 64, compressed))
                .bytes(point(in, 128, compressed))
                .bytes(point(in, 64, compressed));
    }

    private static byte[] point(ByteReader in, int length, boolean compressed) {
        byte[] point = in.bytes(length);
        if (!compressed) {
            return point;
        }
        point[0] |= (byte)
                (new BigInteger(1, point, length / 2, 32).shiftLeft(1).compareTo(Bn254.MODULUS) > 0 ? 0xc0 : 0x80);
        return Arrays.copyOf(point, length / 2);
    }

    private static byte[] witness(int publics, int secrets) {
        ByteWriter out = new ByteWriter().u32(publics).u32(secrets).u32(3);
        PROOF.inputs().forEach(input -> out.bytes(Bn254.bytes(input)));
        return out.toArray();
    }

    static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
