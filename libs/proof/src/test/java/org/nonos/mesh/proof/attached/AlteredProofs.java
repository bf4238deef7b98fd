package org.nonos.mesh.proof.attached;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.bn254.Bn254;

/** Makes proofs over BN254 that differ from a valid one in a single way. */
public final class AlteredProofs {

    private AlteredProofs() {}

    /** Returns a valid proof, its valid twin (-A, -B, C), and then twelve false ones. */
    public static List<CircuitProof> twoValidAndMany(int inputCount, Random random) {
        List<BigInteger> inputs = Stream.generate(() -> switch (random.nextInt(4)) {
                    case 0 -> BigInteger.ZERO;
                    case 1 -> Bn254.ORDER.subtract(BigInteger.ONE);
                    default -> new BigInteger(253, random);
                })
                .limit(inputCount)
                .toList();
        CircuitProof valid = TrapdoorKey.fromSeed(random.nextLong(), inputCount).prove(inputs);
        CircuitProof other = TrapdoorKey.fromSeed(random.nextLong(), inputCount).prove(inputs);
        List<CircuitProof> all = new ArrayList<>(
                List.of(valid, negated(valid, 1, 4, 5), negated(valid, 1), negated(valid, 4, 5), negated(valid, 7)));
        all.add(new CircuitProof(other.key(), valid.points(), inputs));
        for (int[] range : new int[][] {{0, 64}, {64, 192}, {192, 256}}) {
            all.add(replaced(valid, range[0], Arrays.copyOfRange(other.points().toArray(), range[0], range[1])));
            int at = random.nextInt(range[0], range[1]);
            all.add(replaced(valid, at, new byte[] {(byte) (valid.points().toArray()[at] ^ 1)}));
        }
        for (BigInteger added : List.of(BigInteger.ONE, Bn254.ORDER)) {
            List<BigInteger> altered = new ArrayList<>(inputs);
            int at = random.nextInt(inputCount);
            altered.set(at, inputs.get(at).add(added));
            all.add(new CircuitProof(valid.key(), valid.points(), altered));
        }
        return all;
    }

    static CircuitProof replaced(CircuitProof proof, int at, byte[] bytes) {
        return new CircuitProof(
                proof.key(),
                PublicBytes.of(
                        ByteBuffer.wrap(proof.points().toArray()).put(at, bytes).array()),
                proof.inputs());
    }

    private static CircuitProof negated(CircuitProof proof, int... coordinates) {
        CircuitProof result = proof;
        for (int index : coordinates) {
            result = replaced(
                    result,
                    32 * index,
                    Bn254.bytes(Bn254.MODULUS.subtract(
                            new BigInteger(1, proof.points().toArray(), 32 * index, 32))));
        }
        return result;
    }
}
