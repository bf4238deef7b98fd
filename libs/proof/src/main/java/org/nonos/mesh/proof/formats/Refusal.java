package org.nonos.mesh.proof.formats;

import java.util.function.Supplier;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.proof.attached.CircuitKey;
import org.nonos.mesh.proof.groth16.JsonTree;
import org.nonos.mesh.protocol.wire.Decoded;

/** Ends the reading of a file. It never leaves this package, because every public method turns it into a result. */
final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1L;

    final String code;
    final String detail;

    Refusal(String code, String detail) {
        super(detail, null, false, false);
        this.code = code;
        this.detail = detail;
    }

    static <T> T unwrap(Decoded<T> decoded) {
        return switch (decoded) {
            case Decoded.Ok<T>(T value) -> value;
            case Decoded.Refused<T>(String code, String detail) -> throw new Refusal(code, detail);
        };
    }

    static <T> Decoded<T> catching(Supplier<T> reading) {
        try {
            return Decoded.ok(reading.get());
        } catch (Refusal refusal) {
            return Decoded.refused(refusal.code, refusal.detail);
        }
    }

    static JsonTree required(JsonTree tree, String... path) {
        return tree.at(path)
                .orElseThrow(() -> new Refusal("missing-field", "it lacks the field " + String.join(".", path)));
    }

    static void checkInputCount(long count) {
        if (count > CircuitKey.MAX_INPUTS) {
            throw new Refusal(
                    "too-many-inputs",
                    "it has " + count + " public inputs, but at most " + CircuitKey.MAX_INPUTS + " can be verified and "
                            + AttachedProof.MAX_INPUTS
                            + " attached to a capsule. Hash them inside the circuit, and make only that hash public");
        }
    }

    static Refusal notGroth16(String system, String remedy) {
        return new Refusal(
                "bad-protocol", "it belongs to a " + system + " proof, and only Groth16 is verified. " + remedy);
    }

    static Refusal identity() {
        return new Refusal(
                "bad-point",
                "it contains the point at infinity. In a key, that usually means that a public input is"
                        + " in no constraint, so that proofs say nothing about it. Constrain every input, and repeat the setup");
    }

    static Refusal fake() {
        return new Refusal(
                "fake-proof",
                "it is a fake proof from a development mode, which proves nothing. Prove again without RISC0_DEV_MODE or SP1_PROVER=mock");
    }
}
