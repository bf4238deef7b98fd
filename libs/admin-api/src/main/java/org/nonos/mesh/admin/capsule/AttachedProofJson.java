package org.nonos.mesh.admin.capsule;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.JsonEnums;

/**
 * The proof that a publisher has attached to a capsule. It means something only to a reader who trusts its name.
 *
 * @param state missing (it has not arrived), verified (it holds, but was not yet compared with the content), bound (it holds for the
 *     capsule's bytes) or refused
 * @param name the key or program, as {@code require} takes it; null while the proof is missing or refused
 * @param system the curve, or the zkVM and its release
 * @param trusted whether the name is among this node's {@code mesh.gateway.required-proofs}
 * @param contentHash the SHA-256 that the proof is about
 * @param inputs all public inputs of a circuit, in decimal
 * @param journal a program's output in hexadecimal, unless the content itself is that output
 * @param problem why it is refused
 */
public record AttachedProofJson(
        String state,
        @Nullable String name,
        @Nullable String system,
        boolean trusted,
        @Nullable String contentHash,
        List<String> inputs,
        @Nullable String journal,
        @Nullable String problem) {

    /** The values of {@code state}. */
    public enum State {
        MISSING,
        VERIFIED,
        BOUND,
        REFUSED,
        UNKNOWN
    }

    /** Returns {@code UNKNOWN} for a state that a later release has added. */
    public State knownState() {
        return JsonEnums.parse(state, State.UNKNOWN);
    }
}
