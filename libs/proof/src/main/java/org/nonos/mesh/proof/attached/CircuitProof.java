package org.nonos.mesh.proof.attached;

import java.math.BigInteger;
import java.util.List;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Everything that Groth16's equation needs. Nothing has been verified, and nothing ties it to any content.
 *
 * @param points A, B and C in the encoding of the key's curve
 */
public record CircuitProof(CircuitKey key, PublicBytes points, List<BigInteger> inputs) {

    public CircuitProof {
        inputs = List.copyOf(inputs);
        if (points.length() != key.curve().proofBytes()) {
            throw new IllegalArgumentException("no proof has " + points.length() + " bytes");
        }
    }

    /** Refuses inputs whose number or size does not fit the key. */
    Decoded<CircuitProof> checkInputs() {
        int wanted = key.inputCount();
        if (inputs.size() != wanted) {
            return Decoded.refused(
                    "bad-inputs",
                    "the key takes " + Plurals.count(wanted, "input") + ", the file has " + inputs.size());
        }
        return inputs.stream()
                        .allMatch(input -> input.signum() >= 0
                                && input.compareTo(key.curve().order()) < 0)
                ? Decoded.ok(this)
                : Decoded.refused(
                        "bad-scalar",
                        "a public input is too large for the curve "
                                + key.curve().title());
    }
}
