package org.nonos.mesh.admin.capsule;

import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The node has read and verified this proof, and has stored nothing.
 *
 * @param proof has the name that readers require, and the SHA-256 of the only content that the proof fits
 * @param encoded is the value for an upload's parameter {@code proof}
 * @param warning says which values the name leaves to the prover; it is null if there are none
 */
public record CheckedProofJson(
        AttachedProofJson proof, String encoded, @Nullable String warning) {

    /** Returns the bytes that {@link CapsuleApi#withProof} takes. */
    public byte[] toBytes() {
        return Base64.getUrlDecoder().decode(encoded);
    }
}
