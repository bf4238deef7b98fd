package org.nonos.mesh.proof.attached;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.proof.Seeds;
import org.nonos.mesh.proof.bls.Bls12381;
import org.nonos.mesh.proof.bls.G1Point;
import org.nonos.mesh.proof.bls.G2Point;
import org.nonos.mesh.proof.bls.Scalar;
import org.nonos.mesh.proof.bn254.G1;
import org.nonos.mesh.proof.bn254.G2;
import org.nonos.mesh.proof.groth16.GeneralKey;
import org.nonos.mesh.proof.groth16.Groth16Proof;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

class UserProofVerificationTest {

    private static final Bytes32 CONTENT = Hashes.sha256();
    private static final TrapdoorKey KEY = TrapdoorKey.fromSeed(1);

    private final AttachedProofVerifier verifier = new AttachedProofVerifier();

    @Test
    void alteredProofsAreRefused() {
        List<CircuitProof> proofs = AlteredProofs.twoValidAndMany(3, Seeds.random("UserProofVerificationTest"));
        assertThat(proofs).filteredOn(proof -> verifier.verify(proof).isOk()).isEqualTo(proofs.subList(0, 2));
    }

    @Test
    @Tag("slow")
    void noByteOfTheEncodingCanBeChanged() {
        byte[] encoding = KEY.prove(CONTENT).encode();
        assertThat(AttachedProof.decode(encoding).then(verifier::verify)).isEqualTo(Decoded.ok(KEY.prove(CONTENT)));
        for (int at = 0; at < encoding.length; at++) {
            byte[] altered = encoding.clone();
            altered[at] ^= 1;
            assertThat(AttachedProof.decode(altered).then(verifier::verify).isOk())
                    .as("byte %d", at)
                    .isFalse();
        }
    }

    @Test
    void fourteenInputsFitAReceiptAndFifteenAreRefused() {
        AttachedProof largest = TrapdoorKey.fromSeed(1, 14).prove(CONTENT);

        assertThat(largest.proofBytes()).hasSize(AttachedProof.MAX_PROOF_BYTES);
        assertThat(AttachedProof.decode(largest.encode()).then(verifier::verify))
                .isEqualTo(Decoded.ok(largest));
        assertThat(new HashInputs(1, 2)
                        .fitting(TrapdoorKey.fromSeed(1, 15).key())
                        .refusalCode())
                .isEqualTo("too-many-inputs");
    }

    @Test
    void theHalvesMayStandInAnyOrder() {
        List<BigInteger> halves = HashInputs.halves(CONTENT);
        CircuitProof proof = KEY.prove(List.of(halves.get(1), BigInteger.TEN, halves.get(0)));

        assertThat(AttachedProof.ofCircuit(proof, new HashInputs(2, 0), CONTENT)
                        .then(bound -> AttachedProof.decode(bound.encode()))
                        .then(verifier::verify)
                        .isOk())
                .isTrue();
        assertThat(AttachedProof.ofCircuit(proof, new HashInputs(0, 2), CONTENT).toString())
                .contains("The hash is in the inputs 2,0");
    }

    @Test
    @Tag("slow")
    void aBatchGivesTheSameVerdictsAsSingleChecks() {
        List<AttachedProof> proofs = new ArrayList<>(IntStream.range(0, 66)
                .mapToObj(i -> KEY.prove(Hashes.sha256(new byte[i])))
                .toList());
        proofs.add(3, TrapdoorKey.fromSeed(2).prove(CONTENT));
        proofs.add(5, withC(new byte[G1.BYTES]));
        proofs.add(KEY.falseProof(CONTENT));
        proofs.add(proofs.getFirst());

        assertThat(verifier.verifyEach(proofs))
                .isEqualTo(proofs.stream().map(verifier::verify).toList())
                .filteredOn(verdict -> !verdict.isOk())
                .map(Decoded::refusalCode)
                .containsExactly("bad-point", "false-proof");
    }

    @Test
    void twoErrorsThatCancelDoNotPassInABatch() {
        G1 c = G1.decode(Arrays.copyOfRange(
                        KEY.prove(CONTENT).equation().points().toArray(), 192, 256))
                .asOptional()
                .orElseThrow();
        List<AttachedProof> pair = List.of(
                withC(c.plus(G1.GENERATOR).encode()),
                withC(c.plus(G1.GENERATOR.negate()).encode()));

        assertThat(verifier.verifyEach(pair)).map(Decoded::refusalCode).containsExactly("false-proof", "false-proof");
    }

    private static AttachedProof withC(byte[] c) {
        return AttachedProof.ofCircuit(
                        AlteredProofs.replaced(KEY.prove(CONTENT).equation(), 192, c), new HashInputs(1, 2), CONTENT)
                .asOptional()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
        "2,3,4,5,''",
        "2,3,3,5,forgeable-key",
        "2,3,-3,5,forgeable-key",
        "2,2,4,5,forgeable-key",
        "2,3,-2,5,forgeable-key",
        "2,3,4,-1,forgeable-key"
    })
    void keysWithEqualOrOppositePointsAreRefusedOnBothCurves(int beta, int gamma, int delta, int input, String code) {
        ByteWriter bn = new ByteWriter().bytes(G1.GENERATOR.encode());
        ByteWriter bls = new ByteWriter().bytes(G1Point.generator().encode());
        for (int factor : new int[] {beta, gamma, delta}) {
            bn.bytes(G2.GENERATOR.times(BigInteger.valueOf(factor)).encode());
            bls.bytes(G2Point.generator().times(scalar(factor)).encode());
        }
        for (int factor : new int[] {1, input}) {
            bn.bytes(G1.GENERATOR.times(BigInteger.valueOf(factor)).encode());
            bls.bytes(G1Point.generator().times(scalar(factor)).encode());
        }
        assertThat(verifier.check(new CircuitKey(Curve.BN254, bn.toArray())).refusalCode())
                .isEqualTo(code);
        assertThat(verifier.check(new CircuitKey(Curve.BLS12_381, bls.toArray()))
                        .refusalCode())
                .isEqualTo(code);
    }

    /** The key has α = 1, β = 2, γ = 3, δ = 1 and K = (1, 2, 3), and the proof has B = C = 1. */
    @Test
    void aProofOverBls12381TravelsAndCannotBeMoved() {
        G1Point one = G1Point.generator();
        G2Point two = G2Point.generator();
        CircuitKey key = CircuitKey.of(new GeneralKey(
                one,
                two.times(scalar(2)),
                two.times(scalar(3)),
                two,
                List.of(one, one.times(scalar(2)), one.times(scalar(3)))));
        List<BigInteger> halves = HashInputs.halves(CONTENT);
        Scalar a = scalar(6)
                .plus(scalar(6).times(Scalar.reduce(halves.get(0).toByteArray())))
                .plus(scalar(9).times(Scalar.reduce(halves.get(1).toByteArray())));
        CircuitProof proof = new CircuitProof(key, new Groth16Proof(one.times(a), two, one).encode(), halves);
        byte[] encoding = AttachedProof.ofCircuit(proof, new HashInputs(0, 1), CONTENT)
                .asOptional()
                .orElseThrow()
                .encode();

        assertThat(AttachedProof.decode(encoding).then(verifier::verify).isOk()).isTrue();
        encoding[40] ^= 1;
        assertThat(AttachedProof.decode(encoding).then(verifier::verify).refusalCode())
                .isEqualTo("false-proof");
    }

    private static Scalar scalar(int value) {
        return Scalar.reduce(BigInteger.valueOf(value).mod(Bls12381.ORDER).toByteArray());
    }
}
