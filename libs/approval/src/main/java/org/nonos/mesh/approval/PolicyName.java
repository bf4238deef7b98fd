package org.nonos.mesh.approval;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.proof.attached.ProofRequirement;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** Names the policy that a follow requires. It is written {@code approved:ID}, and also stands for that policy's successors. */
public record PolicyName(Bytes32 id) {

    /**
     * Returns the policy that a follow's requirement names, or nothing if it names only proofs. Any one name meets a requirement, so a
     * second name would let a thief choose the weaker one. A policy must therefore stand alone.
     */
    public static Decoded<Optional<PolicyName>> among(List<String> required) {
        List<String> names = required.stream()
                .flatMap(it -> Stream.of(it.split(",", -1)))
                .map(it -> TypedText.word(it).toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
        if (names.stream().noneMatch(ProofRequirement::namesPolicy)) {
            return Decoded.ok(Optional.empty());
        }
        if (names.size() > 1) {
            return Decoded.refused(
                    "bad-proof-name",
                    "approved:POLICY must be the only requirement, because any one of several names would"
                            + " be enough; it already accepts the policy's successors");
        }
        return Bytes32.parseHex(names.getFirst().replaceFirst(ProofRequirement.POLICY_PREFIX, ""))
                .asOptional()
                .map(id -> Decoded.ok(Optional.of(new PolicyName(id))))
                .orElseGet(
                        () -> Decoded.refused(
                                "bad-proof-name",
                                "approved: must be followed by the policy's 64 hexadecimal digits; mesh approval show prints them"));
    }

    /** Does the same for a requirement that has been checked. */
    public static Optional<PolicyName> of(List<String> required) {
        return ApprovalRefusal.valueOf(among(required), "the requirement");
    }

    @Override
    public String toString() {
        return ProofRequirement.POLICY_PREFIX + id.hex();
    }
}
