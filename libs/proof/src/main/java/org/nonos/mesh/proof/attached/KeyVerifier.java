package org.nonos.mesh.proof.attached;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.nonos.mesh.proof.Bisection;
import org.nonos.mesh.proof.bls.G1Point;
import org.nonos.mesh.proof.bls.G2Point;
import org.nonos.mesh.proof.bls.Scalar;
import org.nonos.mesh.proof.bn254.G1;
import org.nonos.mesh.proof.bn254.G2;
import org.nonos.mesh.proof.bn254.PreparedKey;
import org.nonos.mesh.proof.groth16.GeneralKey;
import org.nonos.mesh.proof.groth16.Groth16Proof;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/** Verifies proofs under one key whose points have been checked. Threads may share it. */
interface KeyVerifier {

    /** Returns each proof or the reason why it is false, in order. */
    List<Decoded<CircuitProof>> verifyEach(List<CircuitProof> proofs);

    static Decoded<KeyVerifier> of(CircuitKey key) {
        return key.checkSoundness().then(sound -> switch (key.curve()) {
            case BN254 ->
                each(key.g1Points(), G1::decode)
                        .then(g1 -> each(key.g2Points(), G2::decode)
                                .then(g2 -> Decoded.ok(new OverBn254(new PreparedKey(
                                        g1.getFirst(), g2.get(0), g2.get(1), g2.get(2), g1.subList(1, g1.size()))))));
            case BLS12_381 ->
                each(key.g1Points(), G1Point::decode)
                        .then(g1 -> each(key.g2Points(), G2Point::decode)
                                .then(g2 -> Decoded.ok(new OverBls12381(new GeneralKey(
                                                g1.getFirst(),
                                                g2.get(0),
                                                g2.get(1),
                                                g2.get(2),
                                                g1.subList(1, g1.size()))
                                        .verifier()))));
        });
    }

    private static <P> Decoded<List<P>> each(List<byte[]> encodings, Function<byte[], Decoded<P>> decoder) {
        Decoded<List<P>> result = Decoded.ok(new ArrayList<>());
        for (byte[] encoding : encodings) {
            result = result.then(points -> decoder.apply(encoding).then(point -> {
                points.add(point);
                return Decoded.ok(points);
            }));
        }
        return result;
    }

    private static Decoded<CircuitProof> verdict(CircuitProof proof, boolean holds) {
        return holds
                ? Decoded.ok(proof)
                : Decoded.refused(
                        AttachedProofVerifier.FALSE_PROOF, "the proof does not hold for this key and these inputs");
    }

    /** Checks the proofs as one batch, and halves a batch that fails. */
    record OverBn254(PreparedKey key) implements KeyVerifier {

        @Override
        public List<Decoded<CircuitProof>> verifyEach(List<CircuitProof> proofs) {
            List<Decoded<PreparedKey.Instance>> decoded = proofs.stream()
                    .map(proof -> proof.checkInputs().then(OverBn254::instance))
                    .toList();
            Bytes32 seed = digest(proofs);
            boolean[] holds = Bisection.of(
                    proofs.size(),
                    (from, to) -> key.verifyAll(
                            decoded.subList(from, to).stream()
                                    .flatMap(one -> one.asOptional().stream())
                                    .toList(),
                            seed));
            return IntStream.range(0, proofs.size())
                    .mapToObj(i -> decoded.get(i).then(wellFormed -> verdict(proofs.get(i), holds[i])))
                    .toList();
        }

        private static Decoded<PreparedKey.Instance> instance(CircuitProof proof) {
            byte[] points = proof.points().toArray();
            int startOfC = G1.BYTES + G2.BYTES;
            return G1.decode(Arrays.copyOf(points, G1.BYTES))
                    .then(a -> G1.decode(Arrays.copyOfRange(points, startOfC, points.length))
                            .then(c -> G2.decode(Arrays.copyOfRange(points, G1.BYTES, startOfC))
                                    .then(b -> Decoded.ok(new PreparedKey.Instance(a, b, c, proof.inputs())))));
        }

        private static Bytes32 digest(List<CircuitProof> proofs) {
            ByteWriter all = new ByteWriter();
            for (CircuitProof proof : proofs) {
                all.bytes32(proof.key().id())
                        .bytes(proof.points().toArray())
                        .u32(proof.inputs().size());
                proof.inputs().forEach(input -> all.var(input.toByteArray()));
            }
            return Hashes.domain("bn254-batch", all.toArray());
        }
    }

    /** Checks the proofs one by one with the native library. */
    record OverBls12381(BiPredicate<Groth16Proof, List<Scalar>> key) implements KeyVerifier {

        @Override
        public List<Decoded<CircuitProof>> verifyEach(List<CircuitProof> proofs) {
            return proofs.stream()
                    .map(proof -> proof.checkInputs().then(this::verify))
                    .toList();
        }

        private Decoded<CircuitProof> verify(CircuitProof proof) {
            List<Scalar> inputs = proof.inputs().stream()
                    .map(input -> Scalar.reduce(input.toByteArray()))
                    .toList();
            return Groth16Proof.decode(proof.points()).then(points -> verdict(proof, key.test(points, inputs)));
        }
    }
}
