package org.nonos.mesh.proof.attached;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * A reader's demand that content carries a proof under one of these names.
 *
 * @param anyOf at most {@value #MAX_NAMES} names; an empty list demands nothing
 */
public record ProofRequirement(List<ProofName> anyOf) {

    public static final int MAX_NAMES = 64;

    /** The name of a policy of maintainers begins with this. Such a name is no {@link ProofName}, and only a follow can require it. */
    public static final String POLICY_PREFIX = "approved:";

    /** This clause refuses a policy's name anywhere else. */
    public static final String ONLY_FOR_FOLLOWS =
            "approved:POLICY applies only to a follow, because approvals belong to a label and their order must be remembered;"
                    + " use mesh follow LABEL.ZONE -o DIR --once, or --follow";

    public static final ProofRequirement NONE = new ProofRequirement(List.of());

    /** A comma separates names unless a digit follows it, as in {@code @1,2}. */
    private static final Pattern SEPARATOR = Pattern.compile(",(?!\\s*+[0-9])");

    public ProofRequirement {
        anyOf = List.copyOf(anyOf);
    }

    /**
     * Reads names, also from a list that was split at every comma. A blank name is refused, so that an unset variable in a
     * script cannot turn the requirement off.
     */
    public static Decoded<ProofRequirement> parse(List<String> typed) {
        String[] parts = typed.isEmpty() ? new String[0] : SEPARATOR.split(String.join(",", typed), MAX_NAMES + 1);
        if (parts.length > MAX_NAMES) {
            return Decoded.refused("bad-proof-name", "a requirement can list at most " + MAX_NAMES + " names");
        }
        if (Stream.of(parts).anyMatch(ProofRequirement::namesPolicy)) {
            return Decoded.refused("bad-proof-name", ONLY_FOR_FOLLOWS);
        }
        Decoded<ProofRequirement> result = Decoded.ok(NONE);
        for (String part : parts) {
            result = result.then(earlier -> ProofName.parse(part).then(name -> Decoded.ok(earlier.or(name))));
        }
        return result;
    }

    /** Returns whether the text is meant as the name of a policy, even if an unset variable has left its id out. */
    public static boolean namesPolicy(String typed) {
        return (TypedText.word(typed) + ":").toLowerCase(Locale.ROOT).startsWith(POLICY_PREFIX);
    }

    private ProofRequirement or(ProofName name) {
        return new ProofRequirement(
                Stream.concat(anyOf.stream(), Stream.of(name)).distinct().toList());
    }

    public boolean isEmpty() {
        return anyOf.isEmpty();
    }

    /**
     * Says why the requirement is not met, or returns empty if it is. It checks the name and the zkVM's release. The caller
     * must have verified the proof, and must compare its content hash with the content.
     */
    public Optional<String> unmetBy(Optional<AttachedProof> verifiedProof, ZkvmReleases releases) {
        if (isEmpty()) {
            return Optional.empty();
        }
        String required =
                anyOf.stream().map(ProofName::toString).collect(Collectors.joining(" or ", ", but ", " is required"));
        if (verifiedProof.isEmpty()) {
            return Optional.of("the capsule carries no proof" + required);
        }
        if (releases.accept(verifiedProof.get()) instanceof Decoded.Refused<String> refused) {
            return Optional.of(refused.detail());
        }
        return ProofName.mismatch(anyOf, verifiedProof.get()).map(why -> "the capsule's proof " + why + required);
    }
}
