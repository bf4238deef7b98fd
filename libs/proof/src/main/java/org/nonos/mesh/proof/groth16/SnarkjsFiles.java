package org.nonos.mesh.proof.groth16;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.proof.bls.G1Point;
import org.nonos.mesh.proof.bls.Scalar;
import org.nonos.mesh.protocol.text.Spelling;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * The three files that snarkjs verifies with, read and written: {@code verification_key.json}, {@code proof.json} and
 * {@code public.json}, for protocol {@code groth16} and curve {@code bls12381}. Files have at most 65,536 characters, in
 * whatever encoding an editor gave them; their points have to be in their groups and not the identity, public inputs below
 * r and at most {@value GeneralKey#MAX_PUBLIC_INPUTS}. A key's {@code vk_alphabeta_12} follows from other fields and is
 * passed over, like any field of one's own. What {@code fullProve} returns, saved as one file, is read as both of its parts.
 *
 * <p>Source: the format's only description is snarkjs 0.7 itself, whose output the tests read.
 */
public final class SnarkjsFiles {

    private static final String PROTOCOL = "groth16";
    private static final String CURVE = "bls12381";
    private static final Set<String> OTHER_PROTOCOLS = Set.of("plonk", "fflonk");
    private static final Set<String> BN254 = Set.of("bn128", "bn254", "altbn128");

    private static final Pattern WHOLE = Pattern.compile("([0-9]{1,9})(\\.0{1,9})?");

    private SnarkjsFiles() {}

    public static Decoded<GeneralKey> readKey(byte[] json) {
        return table(json)
                .then(tree -> number(tree, "nPublic")
                        .then(count -> point(tree, "vk_alpha_1", Decimals::g1)
                                .then(alpha -> point(tree, "vk_beta_2", Decimals::g2)
                                        .then(beta -> point(tree, "vk_gamma_2", Decimals::g2)
                                                .then(gamma -> point(tree, "vk_delta_2", Decimals::g2)
                                                        .then(delta -> inputPoints(tree, count)
                                                                .then(inputs -> Decoded.ok(new GeneralKey(
                                                                        alpha, beta, gamma, delta, inputs)))))))));
    }

    public static Decoded<Groth16Proof> readProof(byte[] json) {
        return JsonReader.read(json)
                .then(tree -> groth16(tree.field("proof").orElse(tree)))
                .then(tree -> point(tree, "pi_a", Decimals::g1)
                        .then(a -> point(tree, "pi_b", Decimals::g2)
                                .then(b -> point(tree, "pi_c", Decimals::g1)
                                        .then(c -> Decoded.ok(new Groth16Proof(a, b, c))))));
    }

    public static Decoded<List<Scalar>> readInputs(byte[] json) {
        return JsonReader.read(json)
                .then(tree -> tree.field("publicSignals").orElse(tree) instanceof JsonTree.Row(var items)
                                && items.size() <= GeneralKey.MAX_PUBLIC_INPUTS
                        ? each(items, Decimals::scalar)
                        : Decoded.refused(
                                "bad-inputs",
                                "it is not a list of at most " + GeneralKey.MAX_PUBLIC_INPUTS + " public inputs"));
    }

    public static String write(GeneralKey key) {
        Map<String, JsonTree> fields = head();
        fields.put("nPublic", new JsonTree.Bare(Integer.toString(key.publicInputs())));
        fields.put("vk_alpha_1", Decimals.of(key.alpha()));
        fields.put("vk_beta_2", Decimals.of(key.beta()));
        fields.put("vk_gamma_2", Decimals.of(key.gamma()));
        fields.put("vk_delta_2", Decimals.of(key.delta()));
        fields.put("IC", row(key.inputs(), Decimals::of));
        return JsonWriter.write(new JsonTree.Table(fields));
    }

    public static String write(Groth16Proof proof) {
        Map<String, JsonTree> fields = head();
        fields.put("pi_a", Decimals.of(proof.a()));
        fields.put("pi_b", Decimals.of(proof.b()));
        fields.put("pi_c", Decimals.of(proof.c()));
        return JsonWriter.write(new JsonTree.Table(fields));
    }

    public static String write(List<Scalar> publicInputs) {
        return JsonWriter.write(row(publicInputs, Decimals::of));
    }

    private static Map<String, JsonTree> head() {
        Map<String, JsonTree> fields = new LinkedHashMap<>();
        fields.put("protocol", new JsonTree.Text(PROTOCOL));
        fields.put("curve", new JsonTree.Text(CURVE));
        return fields;
    }

    private static <T> JsonTree row(List<T> items, Function<T, JsonTree> form) {
        return new JsonTree.Row(items.stream().map(form).toList());
    }

    private static Decoded<JsonTree> table(byte[] json) {
        return JsonReader.read(json).then(SnarkjsFiles::groth16);
    }

    /** A file that does not say its protocol or curve is believed to have the right ones: its points show it. */
    private static Decoded<JsonTree> groth16(JsonTree tree) {
        if (!(tree instanceof JsonTree.Table)) {
            return Decoded.refused("bad-protocol", "it is not a JSON object with the fields of a key or a proof");
        }
        String protocol = said(tree, "protocol", PROTOCOL);
        String curve = said(tree, "curve", CURVE);
        if (BN254.contains(curve)) {
            return Decoded.refused(
                    "bad-protocol",
                    "it is on the curve bn128 (BN254), and only " + CURVE
                            + " is read: compile the circuit with circom --prime " + CURVE
                            + ", and create the key and the proof again");
        }
        if (OTHER_PROTOCOLS.contains(protocol)) {
            return Decoded.refused("bad-protocol", "it uses " + protocol + ", but only " + PROTOCOL + " is supported");
        }
        return protocol.equals(PROTOCOL) && curve.equals(CURVE)
                ? Decoded.ok(tree)
                : Decoded.refused("bad-protocol", "only " + PROTOCOL + " on " + CURVE + " is read");
    }

    private static String said(JsonTree tree, String field, String otherwise) {
        return tree.field(field)
                .map(value -> value instanceof JsonTree.Text(String text) ? Spelling.letters(text) : "")
                .orElse(otherwise);
    }

    /** Programs that keep numbers as texts or as floating point write "2" and 2.0. */
    private static Decoded<Integer> number(JsonTree tree, String name) {
        Matcher whole = WHOLE.matcher(tree.field(name).map(Decimals::literal).orElse(""));
        return whole.matches()
                ? Decoded.ok(Integer.valueOf(whole.group(1)))
                : Decoded.refused("missing-field", "the field " + name + " is missing or is not a whole number");
    }

    private static <T> Decoded<T> point(JsonTree tree, String name, Function<JsonTree, Decoded<T>> form) {
        Optional<JsonTree> field = tree.field(name);
        return field.map(form).orElseGet(() -> Decoded.refused("missing-field", "no " + name));
    }

    private static Decoded<List<G1Point>> inputPoints(JsonTree tree, int publicInputs) {
        List<JsonTree> points = tree.field("IC").map(JsonTree::items).orElse(List.of());
        return publicInputs <= GeneralKey.MAX_PUBLIC_INPUTS && points.size() == publicInputs + 1
                ? each(points, Decimals::g1)
                : Decoded.refused(
                        "bad-inputs",
                        "IC must have one point more than nPublic says, which is at most "
                                + GeneralKey.MAX_PUBLIC_INPUTS);
    }

    private static <T> Decoded<List<T>> each(List<JsonTree> trees, Function<JsonTree, Decoded<T>> form) {
        List<T> values = new ArrayList<>(trees.size());
        for (JsonTree tree : trees) {
            switch (form.apply(tree)) {
                case Decoded.Ok<T>(T value) -> values.add(value);
                case Decoded.Refused<T>(String code, String detail) -> {
                    return Decoded.refused(code, detail);
                }
            }
        }
        return Decoded.ok(List.copyOf(values));
    }
}
