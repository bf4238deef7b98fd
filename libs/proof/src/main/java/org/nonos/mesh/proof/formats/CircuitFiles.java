package org.nonos.mesh.proof.formats;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.nonos.mesh.proof.attached.AttachedProofVerifier;
import org.nonos.mesh.proof.attached.CircuitKey;
import org.nonos.mesh.proof.attached.CircuitProof;
import org.nonos.mesh.proof.attached.Curve;
import org.nonos.mesh.proof.groth16.ProofFiles;
import org.nonos.mesh.protocol.wire.Decoded;

/** Reads a circuit's key, proof and public inputs from the files of snarkjs, gnark or arkworks, in any combination. */
public final class CircuitFiles {

    private CircuitFiles() {}

    /** Reads a key. {@link AttachedProofVerifier#check} tells whether it is sound. */
    public static Decoded<CircuitKey> readKey(UserFile file) {
        return Refusal.catching(() -> expect(file, CircuitFiles::key, List.of(file), "a verifying key is needed here"));
    }

    /**
     * Reads the three files without verifying the proof.
     *
     * @param order tells the user where each file belongs, if she has swapped some
     */
    public static Decoded<CircuitProof> read(UserFile key, UserFile proof, UserFile inputs, String order) {
        List<UserFile> all = List.of(key, proof, inputs);
        return Refusal.catching(() -> {
            CircuitKey known = expect(key, CircuitFiles::key, all, order);
            ProofPoints points = expect(proof, CircuitFiles::proof, all, order);
            if (points.curve() != known.curve()) {
                throw new Refusal(
                        "other-curve",
                        key.name() + " uses the curve " + known.curve().title() + ", but " + proof.name() + " uses "
                                + points.curve().title() + ". Give the key that the proof was made for");
            }
            return new CircuitProof(known, points.bytes(), expect(inputs, CircuitFiles::inputs, all, order));
        });
    }

    /** Tells what a file holds. Inputs are tried last, because the bytes of points can pass for numbers. */
    static Optional<ProofFiles.Kind> kind(UserFile file) {
        if (Refusal.catching(() -> key(file)).isOk()) {
            return Optional.of(ProofFiles.Kind.KEY);
        }
        if (Refusal.catching(() -> proof(file)).isOk()) {
            return Optional.of(ProofFiles.Kind.PROOF);
        }
        return Refusal.catching(() -> inputs(file))
                .asOptional()
                .filter(inputs -> !inputs.isEmpty())
                .map(inputs -> ProofFiles.Kind.INPUTS);
    }

    private static <T> T expect(UserFile file, Function<UserFile, T> reader, List<UserFile> all, String order) {
        try {
            return file.read(reader);
        } catch (Refusal refusal) {
            if (ZkvmFile.isRecognised(file)) {
                throw new Refusal(
                        "wrong-file",
                        file.name() + " holds a zkVM's proof, which takes --program instead of a key and inputs");
            }
            ProofFiles.Kind kind = kind(file).orElseThrow(() -> refusal);
            boolean swapped =
                    all.stream().flatMap(each -> kind(each).stream()).distinct().count()
                            == ProofFiles.Kind.values().length;
            throw new Refusal(
                    "wrong-file",
                    (swapped ? "these look swapped: " : "") + file.name() + " holds " + kind.title() + "; " + order);
        }
    }

    private static CircuitKey key(UserFile file) {
        return file.json()
                .map(SnarkjsJson::key)
                .or(() -> GnarkFiles.key(file.binary()))
                .orElseGet(() -> CircuitKey.of(arkworks(ProofFiles.readKey(file.bytes()))));
    }

    private static ProofPoints proof(UserFile file) {
        return file.json()
                .map(SnarkjsJson::proof)
                .or(() -> GnarkFiles.proof(file.binary()))
                .orElseGet(() -> new ProofPoints(
                        Curve.BLS12_381,
                        arkworks(ProofFiles.readProof(file.bytes())).encode()));
    }

    private static List<BigInteger> inputs(UserFile file) {
        return file.json()
                .map(SnarkjsJson::inputs)
                .or(() -> GnarkFiles.inputs(file.binary()))
                .orElseGet(() -> arkworks(ProofFiles.readInputs(file.bytes())).stream()
                        .map(input -> new BigInteger(1, input.encode()))
                        .toList());
    }

    /** This format is tried last, so a file that does not fit its layout may be anything. */
    private static <T> T arkworks(Decoded<T> decoded) {
        if (decoded instanceof Decoded.Refused<T>(String code, String detail)
                && !Set.of("wrong-file", "empty", "too-long", "odd-digits", "bad-text", "old-arkworks", "bad-json")
                        .contains(code)) {
            throw new Refusal(
                    code,
                    "it is damaged, or is not a Groth16 file of snarkjs, gnark or arkworks (BLS12-381 only)."
                            + " Export it again. Reading it as a file of arkworks gave: " + detail);
        }
        return Refusal.unwrap(decoded);
    }
}
