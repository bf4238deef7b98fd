package org.nonos.mesh.proof.groth16;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.text.Spelling;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Finds the points and numbers in the three JSON files of snarkjs, over either curve. {@link Decimals} then reads each of them.
 * The result of {@code fullProve} serves as proof and as inputs.
 */
public final class SnarkjsLayout {

    private static final int BN254_COORDINATE_BYTES = 32;
    private static final List<String> KEY_G2 = List.of("vk_beta_2", "vk_gamma_2", "vk_delta_2");

    /**
     * These are the unchecked points of a key or a proof.
     *
     * @param isBn254 is false for BLS12-381
     * @param first is α or A
     * @param g2 holds β, γ and δ, or B
     * @param rest holds the points K, or C
     */
    public record Points(boolean isBn254, JsonTree first, List<JsonTree> g2, List<JsonTree> rest) {}

    private SnarkjsLayout() {}

    public static Decoded<Points> key(JsonTree tree) {
        List<JsonTree> inputPoints = tree.field("IC").map(JsonTree::items).orElse(List.of());
        return points(tree, "vk_alpha_1", KEY_G2, inputPoints).then(points -> counted(points, tree.text("nPublic")));
    }

    /** Programs that keep numbers as texts or as floating point write "2" and 2.0. */
    private static Decoded<Points> counted(Points key, String count) {
        if (!count.matches("[0-9]+(\\.0+)?")) {
            return Decoded.refused("missing-field", "the field nPublic is missing or is not a whole number");
        }
        int inputs = key.rest().size() - 1;
        return inputs <= GeneralKey.MAX_PUBLIC_INPUTS && count.matches("0*" + inputs + "(\\.0+)?")
                ? Decoded.ok(key)
                : Decoded.refused(
                        "bad-inputs",
                        "IC must have one point more than nPublic says, which is at most "
                                + GeneralKey.MAX_PUBLIC_INPUTS + ". Export the key again");
    }

    public static Decoded<Points> proof(JsonTree file) {
        JsonTree tree = file.field("proof").orElse(file);
        return points(tree, "pi_a", List.of("pi_b"), tree.field("pi_c").stream().toList())
                .then(points -> fields(tree, List.of("pi_c")).then(_ -> Decoded.ok(points)));
    }

    /** The caller limits the number of inputs. */
    public static Decoded<List<JsonTree>> inputs(JsonTree file) {
        return file.field("publicSignals").orElse(file) instanceof JsonTree.Row(List<JsonTree> items)
                ? Decoded.ok(items)
                : Decoded.refused(
                        "bad-inputs",
                        "it is not a list of numbers. Give the public.json that the prover wrote, not the circuit's input.json");
    }

    /** Refuses a file that names another proof system. */
    public static Decoded<JsonTree> groth16(JsonTree tree) {
        String protocol = Spelling.letters(tree.text("protocol"));
        if (protocol.isEmpty() || protocol.equals("groth16")) {
            return Decoded.ok(tree);
        }
        String system =
                Set.of("plonk", "fflonk").contains(protocol) ? protocol.toUpperCase(Locale.ROOT) : "different kind of";
        return Decoded.refused(
                "bad-protocol",
                "it belongs to a " + system
                        + " proof, and only Groth16 is verified. Use snarkjs groth16 setup and snarkjs groth16 prove");
    }

    private static Decoded<Points> points(JsonTree tree, String first, List<String> g2, List<JsonTree> rest) {
        if (!(tree instanceof JsonTree.Table)) {
            return Decoded.refused("bad-protocol", "it is not a JSON object with the fields of a key or a proof");
        }
        return groth16(tree)
                .then(_ -> fields(
                        tree, Stream.concat(Stream.of(first), g2.stream()).toList()))
                .then(found -> isBn254(tree, found.getFirst())
                        .then(bn254 ->
                                Decoded.ok(new Points(bn254, found.getFirst(), found.subList(1, found.size()), rest))));
    }

    /** Some provers, such as rapidsnark, do not name the curve. The size of the first point's coordinates then tells it. */
    private static Decoded<Boolean> isBn254(JsonTree tree, JsonTree firstPoint) {
        return switch (Spelling.letters(tree.text("curve"))) {
            case "bn128", "bn254", "altbn128" -> Decoded.ok(true);
            case "bls12381" -> Decoded.ok(false);
            case "" ->
                Decoded.ok(Decimals.g1Coordinates(firstPoint, BN254_COORDINATE_BYTES)
                        .isOk());
            default ->
                Decoded.refused(
                        "bad-protocol",
                        "its curve is neither bn128 nor bls12381. Compile the circuit for one of those");
        };
    }

    private static Decoded<List<JsonTree>> fields(JsonTree tree, List<String> names) {
        for (String name : names) {
            if (tree.field(name).isEmpty()) {
                return Decoded.refused("missing-field", "it lacks the field " + name + ", which snarkjs writes");
            }
        }
        return Decoded.ok(
                names.stream().flatMap(name -> tree.field(name).stream()).toList());
    }
}
