package org.nonos.mesh.proof.formats;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.proof.groth16.JsonTree;
import org.nonos.mesh.protocol.text.Spelling;

/** Translates the files verification.key and proof.json of ZoKrates into those of snarkjs. */
final class ZokratesJson {

    private ZokratesJson() {}

    /** The field h_beta belongs to the scheme GM17, whose keys are recognised so that the refusal can name it. */
    static boolean isKey(JsonTree tree) {
        return tree.field("gamma_abc").or(() -> tree.field("h_beta")).isPresent();
    }

    static boolean isProof(JsonTree tree) {
        return tree.field("proof")
                .orElse(tree)
                .field("a")
                .filter(JsonTree.Row.class::isInstance)
                .isPresent();
    }

    static void requireGroth16(JsonTree tree) {
        String scheme = tree.field("h_beta").isPresent() ? "gm17" : Spelling.letters(tree.text("scheme"));
        if (Set.of("gm17", "marlin", "pghr13").contains(scheme)) {
            throw Refusal.notGroth16(
                    scheme.toUpperCase(Locale.ROOT),
                    "Use the proving scheme g16 for zokrates setup and zokrates generate-proof");
        }
    }

    static JsonTree key(JsonTree tree) {
        return JsonPoints.key(
                tree.text("curve"),
                JsonPoints.g1(Refusal.required(tree, "alpha")),
                Stream.of("beta", "gamma", "delta")
                        .map(name -> JsonPoints.g2InEitherOrder(Refusal.required(tree, name)))
                        .toList(),
                Refusal.required(tree, "gamma_abc").items().stream()
                        .map(JsonPoints::g1)
                        .toList());
    }

    static JsonTree proof(JsonTree file) {
        JsonTree tree = file.field("proof").orElse(file);
        return JsonPoints.proof(
                file.text("curve"),
                JsonPoints.g1(Refusal.required(tree, "a")),
                JsonPoints.g2InEitherOrder(Refusal.required(tree, "b")),
                JsonPoints.g1(Refusal.required(tree, "c")));
    }
}
