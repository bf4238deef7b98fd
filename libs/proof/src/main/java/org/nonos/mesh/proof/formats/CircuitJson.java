package org.nonos.mesh.proof.formats;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.attached.CircuitKey;
import org.nonos.mesh.proof.attached.Curve;
import org.nonos.mesh.proof.groth16.Decimals;
import org.nonos.mesh.proof.groth16.JsonTree;
import org.nonos.mesh.proof.groth16.SnarkjsLayout;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Reads a circuit's JSON files. The files of other provers are translated into those of snarkjs first. */
final class CircuitJson {

    private static final List<String> INPUT_FIELDS =
            List.of("publicSignals", "inputs", "publicInputs", "public_inputs");

    private CircuitJson() {}

    /** Tells whether the file is meant as a key, even if it is damaged. */
    static boolean isKey(JsonTree tree) {
        return tree.field("vk_alpha_1").or(() -> tree.field("IC")).isPresent()
                || ZokratesJson.isKey(tree)
                || GnarkJson.isKey(tree);
    }

    /** Tells whether the file is meant as a proof, even if it is damaged. */
    static boolean isProof(JsonTree file) {
        JsonTree tree = proofPart(file);
        return tree.field("pi_a").or(() -> tree.field("pi_b")).isPresent()
                || ZokratesJson.isProof(file)
                || GnarkJson.isProof(tree)
                || Calldata.of(tree).isPresent();
    }

    static void requireGroth16(JsonTree tree) {
        Refusal.unwrap(SnarkjsLayout.groth16(tree));
        ZokratesJson.requireGroth16(tree);
        GnarkJson.requireGroth16(tree);
    }

    static CircuitKey key(JsonTree file) {
        requireGroth16(file);
        if (!isKey(file)) {
            throw unknown("the verifying key of snarkjs, ZoKrates or gnark");
        }
        JsonTree tree =
                ZokratesJson.isKey(file) ? ZokratesJson.key(file) : GnarkJson.isKey(file) ? GnarkJson.key(file) : file;
        tree.field("IC").map(JsonTree::items).ifPresent(CircuitJson::checkInputPoints);
        SnarkjsLayout.Points points = Refusal.unwrap(SnarkjsLayout.key(tree));
        return new CircuitKey(curve(points), encode(points));
    }

    static ProofPoints proof(JsonTree file) {
        requireGroth16(file);
        requireGroth16(proofPart(file));
        if (!isProof(file)) {
            throw unknown("a proof of snarkjs, ZoKrates, gnark or Semaphore, or as Solidity's calldata");
        }
        SnarkjsLayout.Points points = Refusal.unwrap(SnarkjsLayout.proof(translatedProof(file)));
        return new ProofPoints(curve(points), PublicBytes.of(encode(points)));
    }

    /** Returns the public inputs that a proof's file contains. */
    static Optional<JsonTree> containedInputs(JsonTree file) {
        if (file.field("merkleTreeRoot").isPresent() && isProof(file)) {
            throw new Refusal(
                    "bad-inputs",
                    "it is a proof of Semaphore, which hashes its message and scope with Keccak, so it cannot be bound to content."
                            + " To verify it alone, give the circuit's four public signals in a file of their own");
        }
        return Calldata.of(file)
                .flatMap(Calldata::inputs)
                .or(() -> INPUT_FIELDS.stream()
                        .flatMap(name -> file.field(name).stream())
                        .findFirst()
                        .filter(_ -> isProof(file)));
    }

    static List<BigInteger> inputs(JsonTree file) {
        List<JsonTree> items =
                Refusal.unwrap(SnarkjsLayout.inputs(containedInputs(file).orElse(file)));
        Refusal.checkInputCount(items.size());
        return items.stream()
                .map(item -> new BigInteger(
                        1, Refusal.unwrap(Decimals.number(item, Bytes32.LENGTH, "bad-scalar", "a public input"))))
                .toList();
    }

    /** Semaphore calls this part {@code points}. */
    private static JsonTree proofPart(JsonTree file) {
        return file.field("proof").or(() -> file.field("points")).orElse(file);
    }

    private static JsonTree translatedProof(JsonTree file) {
        if (ZokratesJson.isProof(file)) {
            return ZokratesJson.proof(file);
        }
        JsonTree tree = proofPart(file);
        return GnarkJson.isProof(tree)
                ? GnarkJson.proof(tree)
                : Calldata.of(tree).map(Calldata::proof).orElse(tree);
    }

    private static void checkInputPoints(List<JsonTree> points) {
        if (points.stream().flatMap(point -> point.items().stream()).anyMatch(JsonTree.Row.class::isInstance)) {
            throw new Refusal(
                    "bad-inputs",
                    "it holds several keys, as Semaphore's file does for the depths of its tree. Keep only one depth's entry in IC and in vk_delta_2");
        }
        Refusal.checkInputCount(points.size() - 1L);
    }

    private static Curve curve(SnarkjsLayout.Points points) {
        return points.isBn254() ? Curve.BN254 : Curve.BLS12_381;
    }

    private static byte[] encode(SnarkjsLayout.Points points) {
        Curve curve = curve(points);
        ByteWriter out = new ByteWriter().bytes(g1(curve, points.first()));
        points.g2().forEach(point -> out.bytes(g2(curve, point)));
        points.rest().forEach(point -> out.bytes(g1(curve, point)));
        return out.toArray();
    }

    private static byte[] g1(Curve curve, JsonTree point) {
        if (point.items().size() == 3 && point.items().getLast().equals(new JsonTree.Text("0"))) {
            throw Refusal.identity();
        }
        return PointForms.g1(
                curve, Refusal.unwrap(Decimals.g1Coordinates(point, PointForms.coordinateBytes(curve))), false);
    }

    private static byte[] g2(Curve curve, JsonTree point) {
        if (JsonPoints.isSwapped(point)) {
            throw new Refusal(
                    "bad-point",
                    "a point of G2, such as pi_b, is in Solidity's order, with the imaginary parts first."
                            + " Exchange the two numbers of x and those of y, or give the file as the prover wrote it");
        }
        return PointForms.g2(
                curve, Refusal.unwrap(Decimals.g2Coordinates(point, PointForms.coordinateBytes(curve))), false);
    }

    private static Refusal unknown(String expected) {
        return new Refusal(
                "missing-field",
                "it is JSON, but is not laid out as " + expected + ". docs/spec/proof-formats.md lists their fields");
    }
}
