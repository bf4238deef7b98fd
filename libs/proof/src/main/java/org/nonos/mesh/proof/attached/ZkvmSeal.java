package org.nonos.mesh.proof.attached;

import java.util.List;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * A zkVM's Groth16 proof, together with what its release contributes.
 *
 * @param prefix the proof's first four bytes, which select the release
 * @param parameters the values that {@link Zkvm} describes
 * @param points A, B and C
 */
public record ZkvmSeal(int prefix, CircuitKey key, List<Bytes32> parameters, PublicBytes points) {

    public ZkvmSeal {
        parameters = List.copyOf(parameters);
    }
}
