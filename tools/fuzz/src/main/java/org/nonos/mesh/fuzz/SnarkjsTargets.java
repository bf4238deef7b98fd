package org.nonos.mesh.fuzz;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.nonos.mesh.proof.bls.G1Point;
import org.nonos.mesh.proof.bls.G2Point;
import org.nonos.mesh.proof.bls.Scalar;
import org.nonos.mesh.proof.groth16.ArkworksFiles;
import org.nonos.mesh.proof.groth16.GeneralKey;
import org.nonos.mesh.proof.groth16.Groth16Proof;
import org.nonos.mesh.proof.groth16.ProofFiles;
import org.nonos.mesh.proof.groth16.SnarkjsFiles;

/** Keys, proofs and public inputs in another implementation's files, and points by their coordinates. */
final class SnarkjsTargets {

    /** Longer than any file that is read. */
    private static final int MAX_BYTES = 64 * 1024 + 8;

    private SnarkjsTargets() {}

    static List<Target<?>> all() {
        G1Point one = G1Point.generator().times(scalar(97));
        G2Point two = G2Point.generator().times(scalar(98));
        String key = SnarkjsFiles.write(new GeneralKey(one, two, two, two, List.of(one, one)));
        String proof = SnarkjsFiles.write(new Groth16Proof(one, two, one));
        String inputs = SnarkjsFiles.write(List.of(scalar(99), Scalar.ZERO));
        return List.of(
                Target.of(
                                "snarkjs-key",
                                MAX_BYTES,
                                SnarkjsFiles::readKey,
                                "SnarkjsFiles.readKey",
                                "JsonReader.read",
                                "JsonReader.decode")
                        .holding(Oracle.settles(it -> bytes(SnarkjsFiles.write(it))))
                        .within(Bound.TEXT)
                        .seededWith(bytes(key)),
                Target.of("snarkjs-proof", MAX_BYTES, SnarkjsFiles::readProof, "SnarkjsFiles.readProof")
                        .holding(Oracle.settles(it -> bytes(SnarkjsFiles.write(it))))
                        .within(Bound.TEXT)
                        .seededWith(bytes(proof)),
                Target.of("snarkjs-inputs", MAX_BYTES, SnarkjsFiles::readInputs, "SnarkjsFiles.readInputs")
                        .holding(Oracle.settles(it -> bytes(SnarkjsFiles.write(it))))
                        .within(Bound.TEXT)
                        .seededWith(bytes(inputs)),
                Target.of(
                                "g1-coordinates",
                                2 * G1Point.ENCODED_BYTES + 8,
                                G1Point::decodeCoordinates,
                                "G1Point.decodeCoordinates")
                        .holding(Oracle.canonical(G1Point::coordinates))
                        .seededWith(one.coordinates()),
                Target.of(
                                "g2-coordinates",
                                2 * G2Point.ENCODED_BYTES + 8,
                                G2Point::decodeCoordinates,
                                "G2Point.decodeCoordinates")
                        .holding(Oracle.canonical(G2Point::coordinates))
                        .seededWith(two.coordinates()));
    }

    /** The same in whatever form people have it, as a file and by its kind. */
    static List<Target<?>> saved() {
        G1Point one = G1Point.generator().times(scalar(97));
        G2Point two = G2Point.generator().times(scalar(98));
        GeneralKey key = new GeneralKey(one, two, two, two, List.of(one, one));
        Groth16Proof proof = new Groth16Proof(one, two, one);
        List<Scalar> inputs = List.of(scalar(99), Scalar.ZERO);
        return List.of(
                Target.of("proof-file-key", MAX_BYTES, ProofFiles::readKey, "ProofFiles.readKey")
                        .holding(Oracle.settles(ArkworksFiles::write))
                        .within(Bound.TEXT)
                        .seededWith(
                                bytes(SnarkjsFiles.write(key)),
                                ArkworksFiles.write(key),
                                printed(ArkworksFiles.write(key))),
                Target.of("proof-file-proof", MAX_BYTES, ProofFiles::readProof, "ProofFiles.readProof")
                        .holding(Oracle.settles(ArkworksFiles::write))
                        .within(Bound.TEXT)
                        .seededWith(
                                bytes(SnarkjsFiles.write(proof)),
                                ArkworksFiles.write(proof),
                                printed(ArkworksFiles.write(proof))),
                Target.of("proof-file-inputs", MAX_BYTES, ProofFiles::readInputs, "ProofFiles.readInputs")
                        .holding(Oracle.settles(it -> bytes(SnarkjsFiles.write(it))))
                        .within(Bound.TEXT)
                        .seededWith(
                                bytes(SnarkjsFiles.write(inputs)),
                                ArkworksFiles.write(inputs),
                                printed(ArkworksFiles.write(inputs))));
    }

    private static byte[] printed(byte[] serialized) {
        return bytes("0x" + HexFormat.of().formatHex(serialized) + "\n");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static Scalar scalar(long seed) {
        return Scalar.reduce(Samples.bytes(48, seed));
    }
}
