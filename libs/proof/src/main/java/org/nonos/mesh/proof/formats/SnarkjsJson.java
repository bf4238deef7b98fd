package org.nonos.mesh.proof.formats;

import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.attached.CircuitKey;
import org.nonos.mesh.proof.attached.Curve;
import org.nonos.mesh.proof.bn254.Bn254;
import org.nonos.mesh.proof.groth16.Decimals;
import org.nonos.mesh.proof.groth16.JsonTree;
import org.nonos.mesh.protocol.text.Spelling;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Reads the three JSON files of snarkjs over either curve. The result of {@code fullProve} serves as proof and as inputs. */
final class SnarkjsJson {

    private SnarkjsJson() {}

    static CircuitKey key(JsonTree tree) {
        Curve curve = curve(tree, "vk_alpha_1");
        List<JsonTree> inputPoints = field(tree, "IC").items();
        int inputs = inputPoints.size() - 1;
        Refusal.checkInputCount(inputs);
        if (inputs < 0 || !tree.text("nPublic").matches("0*" + inputs + "(\\.0+)?")) {
            throw new Refusal("bad-inputs", "IC must have one point more than nPublic says. Export the key again");
        }
        ByteWriter points = new ByteWriter().bytes(g1(curve, field(tree, "vk_alpha_1")));
        Stream.of("vk_beta_2", "vk_gamma_2", "vk_delta_2").forEach(name -> points.bytes(g2(curve, field(tree, name))));
        inputPoints.forEach(point -> points.bytes(g1(curve, point)));
        return new CircuitKey(curve, points.toArray());
    }

    static ProofPoints proof(JsonTree file) {
        JsonTree tree = file.field("proof").orElse(file);
        Curve curve = curve(tree, "pi_a");
        ByteWriter points = new ByteWriter()
                .bytes(g1(curve, field(tree, "pi_a")))
                .bytes(g2(curve, field(tree, "pi_b")))
                .bytes(g1(curve, field(tree, "pi_c")));
        return new ProofPoints(curve, PublicBytes.of(points.toArray()));
    }

    static List<BigInteger> inputs(JsonTree file) {
        if (!(file.field("publicSignals").orElse(file) instanceof JsonTree.Row(List<JsonTree> items))) {
            throw new Refusal(
                    "bad-inputs",
                    "it is not a list of numbers. Give the public.json that the prover wrote, not the circuit's input.json");
        }
        Refusal.checkInputCount(items.size());
        return items.stream()
                .map(item -> new BigInteger(
                        1, Refusal.unwrap(Decimals.number(item, Bytes32.LENGTH, "bad-scalar", "a public input"))))
                .toList();
    }

    static void requireGroth16(JsonTree tree) {
        String protocol = Spelling.letters(tree.text("protocol"));
        if (!protocol.isEmpty() && !protocol.equals("groth16")) {
            String system = Set.of("plonk", "fflonk").contains(protocol)
                    ? protocol.toUpperCase(Locale.ROOT)
                    : "different kind of";
            throw Refusal.notGroth16(system, "Use snarkjs groth16 setup and snarkjs groth16 prove");
        }
    }

    /** Some provers, such as rapidsnark, do not name the curve. The size of the first point's coordinates then tells it. */
    private static Curve curve(JsonTree tree, String firstPoint) {
        requireGroth16(tree);
        return switch (Spelling.letters(tree.text("curve"))) {
            case "bn128", "bn254", "altbn128" -> Curve.BN254;
            case "bls12381" -> Curve.BLS12_381;
            case "" ->
                Decimals.g1Coordinates(field(tree, firstPoint), Bn254.NUMBER_BYTES)
                                .isOk()
                        ? Curve.BN254
                        : Curve.BLS12_381;
            default ->
                throw new Refusal(
                        "bad-protocol",
                        "its curve is neither bn128 nor bls12381. Compile the circuit for one of those");
        };
    }

    private static JsonTree field(JsonTree tree, String name) {
        return tree.field(name)
                .orElseThrow(
                        () -> new Refusal("missing-field", "it lacks the field " + name + ", which snarkjs writes"));
    }

    private static byte[] g1(Curve curve, JsonTree point) {
        if (point.items().size() == 3 && point.items().getLast().equals(new JsonTree.Text("0"))) {
            throw Refusal.identity();
        }
        return PointForms.g1(
                curve, Refusal.unwrap(Decimals.g1Coordinates(point, PointForms.coordinateBytes(curve))), false);
    }

    private static byte[] g2(Curve curve, JsonTree point) {
        return PointForms.g2(
                curve, Refusal.unwrap(Decimals.g2Coordinates(point, PointForms.coordinateBytes(curve))), false);
    }
}
