package org.nonos.mesh.proof.groth16;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.nonos.mesh.proof.bls.G1Point;
import org.nonos.mesh.proof.bls.G2Point;
import org.nonos.mesh.proof.bls.Scalar;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * The three files that snarkjs verifies with, read and written: {@code verification_key.json}, {@code proof.json} and
 * {@code public.json}, for protocol {@code groth16} and curve {@code bls12381}. Files have at most 65,536 characters, in
 * UTF-8, or in UTF-16 with a byte-order mark; their points have to be in their groups and not the identity, public inputs below
 * r and at most {@value GeneralKey#MAX_PUBLIC_INPUTS}. A key's {@code vk_alphabeta_12} follows from other fields and is
 * passed over, like any field of one's own. What {@code fullProve} returns, saved as one file, is read as both of its parts.
 *
 * <p>Source: the format's only description is snarkjs 0.7 itself, whose output the tests read.
 */
public final class SnarkjsFiles {

    private static final String PROTOCOL = "groth16";
    private static final String CURVE = "bls12381";

    private SnarkjsFiles() {}

    public static Decoded<GeneralKey> readKey(byte[] json) {
        return read(
                json,
                SnarkjsLayout::key,
                (g1, g2) -> new GeneralKey(g1.getFirst(), g2.get(0), g2.get(1), g2.get(2), g1.subList(1, g1.size())));
    }

    public static Decoded<Groth16Proof> readProof(byte[] json) {
        return read(
                json, SnarkjsLayout::proof, (g1, g2) -> new Groth16Proof(g1.getFirst(), g2.getFirst(), g1.getLast()));
    }

    public static Decoded<List<Scalar>> readInputs(byte[] json) {
        return JsonReader.read(json)
                .then(SnarkjsLayout::inputs)
                .then(items -> items.size() <= GeneralKey.MAX_PUBLIC_INPUTS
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

    private static <T> Decoded<T> read(
            byte[] json,
            Function<JsonTree, Decoded<SnarkjsLayout.Points>> layout,
            BiFunction<List<G1Point>, List<G2Point>, T> assemble) {
        return JsonReader.read(json).then(layout).then(points -> {
            if (points.isBn254()) {
                return Decoded.refused(
                        "bad-protocol",
                        "it is on the curve bn128 (BN254), and only " + CURVE
                                + " is read: compile the circuit with circom --prime " + CURVE
                                + ", and create the key and the proof again");
            }
            return each(
                            Stream.concat(Stream.of(points.first()), points.rest().stream())
                                    .toList(),
                            Decimals::g1)
                    .then(g1 -> each(points.g2(), Decimals::g2).then(g2 -> Decoded.ok(assemble.apply(g1, g2))));
        });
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
