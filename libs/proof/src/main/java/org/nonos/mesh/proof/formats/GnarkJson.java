package org.nonos.mesh.proof.formats;

import java.math.BigInteger;
import java.util.stream.Stream;
import org.nonos.mesh.proof.attached.Curve;
import org.nonos.mesh.proof.groth16.JsonTree;

/** Translates what Go's {@code json.Marshal} makes of gnark's key and proof, and a witness's {@code ToJSON}, into the files of snarkjs. */
final class GnarkJson {

    private GnarkJson() {}

    static boolean isKey(JsonTree tree) {
        return tree.at("G1", "Alpha").isPresent();
    }

    static boolean isProof(JsonTree tree) {
        return tree.field("Ar").isPresent();
    }

    static void requireGroth16(JsonTree tree) {
        if (tree.field("LRO").or(() -> tree.field("SizeInv")).isPresent()) {
            throw GnarkFiles.plonk();
        }
    }

    static JsonTree key(JsonTree tree) {
        refuseCommitments(tree, "PublicAndCommitmentCommitted");
        return JsonPoints.key(
                "",
                g1(Refusal.required(tree, "G1", "Alpha")),
                Stream.of("Beta", "Gamma", "Delta")
                        .map(name -> g2(Refusal.required(tree, "G2", name)))
                        .toList(),
                Refusal.required(tree, "G1", "K").items().stream()
                        .map(GnarkJson::g1)
                        .toList());
    }

    static JsonTree proof(JsonTree tree) {
        refuseCommitments(tree, "Commitments");
        return JsonPoints.proof(
                "",
                g1(Refusal.required(tree, "Ar")),
                g2(Refusal.required(tree, "Bs")),
                g1(Refusal.required(tree, "Krs")));
    }

    /** A witness has the shape of the circuit's struct, and its values stand in the order of the public inputs. */
    static JsonTree inputs(JsonTree witness, Curve curve) {
        return new JsonTree.Row(values(witness, curve).toList());
    }

    /** gnark writes the numbers just below the group's order as small negative ones. */
    private static Stream<JsonTree> values(JsonTree tree, Curve curve) {
        return switch (tree) {
            case JsonTree.Table(var fields) -> fields.values().stream().flatMap(it -> values(it, curve));
            case JsonTree.Row(var items) -> items.stream().flatMap(it -> values(it, curve));
            case JsonTree.Bare(String literal) when literal.equals("null") -> Stream.empty();
            case JsonTree.Bare(String literal)
            when literal.matches("-[1-9][0-9]{0,4}") ->
                Stream.of(new JsonTree.Text(
                        curve.order().add(new BigInteger(literal)).toString()));
            default -> Stream.of(tree);
        };
    }

    private static void refuseCommitments(JsonTree tree, String field) {
        if (tree.field(field).filter(list -> !list.items().isEmpty()).isPresent()) {
            throw GnarkFiles.commitments();
        }
    }

    private static JsonTree g1(JsonTree point) {
        return JsonPoints.g1(JsonPoints.row(Refusal.required(point, "X"), Refusal.required(point, "Y")));
    }

    private static JsonTree g2(JsonTree point) {
        return JsonPoints.g2(JsonPoints.row(pair(point, "X"), pair(point, "Y")));
    }

    private static JsonTree pair(JsonTree point, String coordinate) {
        return JsonPoints.row(Refusal.required(point, coordinate, "A0"), Refusal.required(point, coordinate, "A1"));
    }
}
