package org.nonos.mesh.proof.formats;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.nonos.mesh.proof.bn254.Bn254;
import org.nonos.mesh.proof.bn254.G2;
import org.nonos.mesh.proof.groth16.Decimals;
import org.nonos.mesh.proof.groth16.JsonTree;

/** Builds points in the form of snarkjs from those of other provers, so that one reader checks them all. */
final class JsonPoints {

    private static final JsonTree ONE = new JsonTree.Text("1");
    private static final JsonTree ZERO = new JsonTree.Text("0");

    private JsonPoints() {}

    static JsonTree row(JsonTree... items) {
        return new JsonTree.Row(List.of(items));
    }

    static JsonTree g1(JsonTree xAndY) {
        return withZ(xAndY, ONE);
    }

    /** Takes x and y, each as a pair of the real and the imaginary part. */
    static JsonTree g2(JsonTree xAndY) {
        return withZ(xAndY, row(ONE, ZERO));
    }

    /**
     * Solidity and older releases of ZoKrates put the imaginary parts first. At most one order gives a point of the group, except with
     * negligible probability.
     */
    static JsonTree g2InEitherOrder(JsonTree xAndY) {
        JsonTree point = g2(xAndY);
        return isSwapped(point) ? swapped(point) : point;
    }

    /** Tells whether a point is in BN254's G2 once its real and imaginary parts are exchanged. */
    static boolean isSwapped(JsonTree point) {
        return Decimals.g2Coordinates(swapped(point), Bn254.NUMBER_BYTES)
                .then(G2::decode)
                .isOk();
    }

    static JsonTree key(String curve, JsonTree alpha, List<JsonTree> betaGammaDelta, List<JsonTree> inputPoints) {
        return new JsonTree.Table(Map.of(
                "curve",
                new JsonTree.Text(curve),
                "nPublic",
                new JsonTree.Bare(Integer.toString(inputPoints.size() - 1)),
                "vk_alpha_1",
                alpha,
                "vk_beta_2",
                betaGammaDelta.get(0),
                "vk_gamma_2",
                betaGammaDelta.get(1),
                "vk_delta_2",
                betaGammaDelta.get(2),
                "IC",
                new JsonTree.Row(inputPoints)));
    }

    static JsonTree proof(String curve, JsonTree a, JsonTree b, JsonTree c) {
        return new JsonTree.Table(Map.of("curve", new JsonTree.Text(curve), "pi_a", a, "pi_b", b, "pi_c", c));
    }

    private static JsonTree swapped(JsonTree point) {
        return new JsonTree.Row(Stream.<JsonTree>concat(
                        point.items().stream()
                                .limit(2)
                                .map(pair -> new JsonTree.Row(pair.items().reversed())),
                        point.items().stream().skip(2))
                .toList());
    }

    private static JsonTree withZ(JsonTree xAndY, JsonTree z) {
        if (xAndY.items().size() != 2) {
            throw new Refusal("bad-point", "a point must be a list of x and y. Give the file as the prover wrote it");
        }
        return row(xAndY.items().getFirst(), xAndY.items().getLast(), z);
    }
}
