package org.nonos.mesh.proof.attached;

import java.math.BigInteger;
import java.util.List;
import java.util.stream.Collectors;
import org.nonos.mesh.proof.bls.G1Point;
import org.nonos.mesh.proof.bls.G2Point;
import org.nonos.mesh.proof.bn254.Bn254;
import org.nonos.mesh.proof.groth16.GeneralKey;
import org.nonos.mesh.proof.groth16.Groth16Proof;
import org.nonos.mesh.proof.groth16.SnarkjsFiles;
import org.nonos.mesh.protocol.wire.Decoded;

/** Writes a key, proof or list of inputs as the JSON that snarkjs verifies. */
public final class SnarkjsWriter {

    private static final String HEAD = "{\"protocol\": \"groth16\", \"curve\": \"bn128\"";

    private SnarkjsWriter() {}

    public static String key(CircuitKey key) {
        if (key.curve() == Curve.BLS12_381) {
            return SnarkjsFiles.write(blsKey(key)) + "\n";
        }
        List<String> first = key.g1Points().stream().map(point -> g1(point, 0)).toList();
        List<String> second = key.g2Points().stream().map(point -> g2(point, 0)).toList();
        return HEAD + field("nPublic", key.inputCount()) + field("vk_alpha_1", first.getFirst())
                + field("vk_beta_2", second.get(0)) + field("vk_gamma_2", second.get(1))
                + field("vk_delta_2", second.get(2)) + field("IC", first.subList(1, first.size())) + "}\n";
    }

    public static String proof(CircuitProof proof) {
        if (proof.key().curve() == Curve.BLS12_381) {
            return SnarkjsFiles.write(checked(Groth16Proof.decode(proof.points()))) + "\n";
        }
        byte[] points = proof.points().toArray();
        return HEAD + field("pi_a", g1(points, 0)) + field("pi_b", g2(points, 2)) + field("pi_c", g1(points, 6))
                + "}\n";
    }

    public static String inputs(List<BigInteger> inputs) {
        return inputs.stream().map(number -> "\"" + number + "\"").collect(Collectors.joining(", ", "[", "]"));
    }

    private static GeneralKey blsKey(CircuitKey key) {
        List<G1Point> first = key.g1Points().stream()
                .map(point -> checked(G1Point.decode(point)))
                .toList();
        List<G2Point> second = key.g2Points().stream()
                .map(point -> checked(G2Point.decode(point)))
                .toList();
        return new GeneralKey(
                first.getFirst(), second.get(0), second.get(1), second.get(2), first.subList(1, first.size()));
    }

    private static <T> T checked(Decoded<T> points) {
        return points.asOptional()
                .orElseThrow(() -> new IllegalArgumentException("only checked points can be written"));
    }

    private static String field(String name, Object value) {
        return ",\n \"" + name + "\": " + value;
    }

    private static String g1(byte[] bytes, int at) {
        return inputs(List.of(number(bytes, at), number(bytes, at + 1), BigInteger.ONE));
    }

    private static String g2(byte[] bytes, int at) {
        return "[" + realFirst(bytes, at) + ", " + realFirst(bytes, at + 2) + ", [\"1\", \"0\"]]";
    }

    private static String realFirst(byte[] bytes, int at) {
        return inputs(List.of(number(bytes, at + 1), number(bytes, at)));
    }

    private static BigInteger number(byte[] bytes, int index) {
        return new BigInteger(1, bytes, index * Bn254.NUMBER_BYTES, Bn254.NUMBER_BYTES);
    }
}
