package org.nonos.mesh.proof.formats;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.nonos.mesh.proof.attached.AttachedProofVerifier;
import org.nonos.mesh.proof.attached.CircuitKey;
import org.nonos.mesh.proof.attached.CircuitProof;
import org.nonos.mesh.proof.attached.Curve;
import org.nonos.mesh.proof.groth16.JsonTree;
import org.nonos.mesh.proof.groth16.ProofFiles;
import org.nonos.mesh.proof.groth16.SnarkjsLayout;
import org.nonos.mesh.protocol.wire.Decoded;

/** Reads a circuit's key, proof and public inputs from the files of any supported provers, in any combination. */
public final class CircuitFiles {

    private static final Set<Integer> BN254_PROOF_BYTES = Set.of(128, 256);

    private CircuitFiles() {}

    /** Reads a key. {@link AttachedProofVerifier#check} tells whether it is sound. */
    public static Decoded<CircuitKey> readKey(UserFile file) {
        return Refusal.catching(() -> expect(file, CircuitFiles::key, List.of(file), "a verifying key is needed here"));
    }

    /** Tells whether two files are meant as a circuit's key and proof, and not as a zkVM's proof and journal. Either may be damaged. */
    public static boolean areKeyAndProof(UserFile first, UserFile second) {
        return !ZkvmFile.isRecognised(first)
                && (hasShape(first, CircuitJson::isKey)
                        || hasShape(second, CircuitJson::isProof)
                        || Refusal.catching(() -> key(first)).isOk());
    }

    /** Tells whether the inputs are fields of a JSON object, whose order a tool may have changed. */
    public static boolean hasNamedInputs(UserFile inputs) {
        return hasShape(inputs, tree -> !SnarkjsLayout.inputs(tree).isOk() && !CircuitJson.isProof(tree));
    }

    /** Reads a key and a proof whose file contains the public inputs, as those of ZoKrates and Solidity do. */
    public static Decoded<CircuitProof> read(UserFile key, UserFile proof, String order) {
        return Refusal.catching(() -> {
                    expect(key, CircuitFiles::key, List.of(key, proof), order);
                    expect(proof, CircuitFiles::proof, List.of(key, proof), order);
                    return proof.read(file -> jsonOrCall(file).flatMap(CircuitJson::containedInputs))
                            .isPresent();
                })
                .then(hasInputs -> hasInputs
                        ? read(key, proof, proof, order)
                        : Decoded.refused(
                                ProofSource.BAD_OPTIONS,
                                proof.name() + " does not contain the public inputs, so give their file too; "
                                        + order));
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
            return new CircuitProof(
                    known,
                    points.bytes(),
                    expect(
                            inputs,
                            file -> gnarkWitness(file, key, known.curve()).orElseGet(() -> inputs(file)),
                            all,
                            order));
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
            if (!swapped && mayBeRight(file, kind, refusal)) {
                throw refusal;
            }
            throw new Refusal(
                    "wrong-file",
                    (swapped ? "these look swapped: " : "") + file.name() + " holds " + kind.title() + "; " + order);
        }
    }

    /** A damaged proof can still be read as numbers, and a proof's file may be given for the inputs that it contains. */
    private static boolean mayBeRight(UserFile file, ProofFiles.Kind found, Refusal refusal) {
        return switch (found) {
            case KEY -> false;
            case PROOF -> refusal.code.equals("bad-scalar") || refusal.code.equals("too-many-inputs");
            case INPUTS -> hasShape(file, CircuitJson::isProof) || BN254_PROOF_BYTES.contains(file.binary().length);
        };
    }

    private static boolean hasShape(UserFile file, Predicate<JsonTree> shape) {
        return Refusal.catching(() -> file.json().filter(shape).isPresent())
                .asOptional()
                .orElse(false);
    }

    private static Optional<JsonTree> jsonOrCall(UserFile file) {
        return file.json().or(() -> Calldata.fromAbi(file.binary()));
    }

    /** A JSON object counts as inputs only beside a key of gnark, because circom's secret input.json has the same shape. */
    private static Optional<List<BigInteger>> gnarkWitness(UserFile file, UserFile key, Curve curve) {
        return file.json()
                .filter(tree -> !CircuitJson.isProof(tree) && !CircuitJson.isKey(tree))
                .filter(_ -> key.json()
                        .map(GnarkJson::isKey)
                        .orElseGet(() -> GnarkFiles.key(key.binary()).isPresent()))
                .map(tree -> CircuitJson.inputs(GnarkJson.inputs(tree, curve)));
    }

    private static CircuitKey key(UserFile file) {
        return file.json()
                .map(CircuitJson::key)
                .or(() -> ArkworksBn254.key(file.binary()))
                .or(() -> GnarkFiles.key(file.binary()))
                .orElseGet(() -> CircuitKey.of(arkworks(ProofFiles.readKey(file.bytes()))));
    }

    private static ProofPoints proof(UserFile file) {
        return jsonOrCall(file)
                .map(CircuitJson::proof)
                .or(() -> ArkworksBn254.proof(file.binary()))
                .or(() -> GnarkFiles.proof(file.binary()))
                .orElseGet(() -> new ProofPoints(
                        Curve.BLS12_381,
                        arkworks(ProofFiles.readProof(file.bytes())).encode()));
    }

    private static List<BigInteger> inputs(UserFile file) {
        return jsonOrCall(file)
                .map(CircuitJson::inputs)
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
                    "it is damaged, or is not a Groth16 file of gnark or arkworks over BN254 or BLS12-381."
                            + " Export it again. Reading it as a file of arkworks over BLS12-381 gave: " + detail);
        }
        return Refusal.unwrap(decoded);
    }
}
