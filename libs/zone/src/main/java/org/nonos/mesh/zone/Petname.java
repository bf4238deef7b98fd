package org.nonos.mesh.zone;

import java.util.Set;
import org.nonos.mesh.protocol.wire.Decoded;

/** A reader's own name for a {@link ZoneLink}. It is too short to be mistaken for an address of any kind. */
public record Petname(String text) {

    static final int MAX_CHARS = 32;

    /** Host names already end in {@code .capsule.mesh} and {@code .mesh}. */
    private static final Set<String> RESERVED = Set.of("capsule", "mesh");

    private static final String RULE = "a name must have 1 to " + MAX_CHARS
            + " characters: a-z, 0-9 and inner hyphens; capsule and mesh are reserved";

    public Petname {
        if (!isValid(text)) {
            throw new IllegalArgumentException(RULE);
        }
    }

    /** From what people type: in either case, in quotes. */
    public static Decoded<Petname> parse(String typed) {
        return Label.parse(typed)
                .asOptional()
                .map(Label::text)
                .filter(Petname::isValid)
                .map(text -> Decoded.ok(new Petname(text)))
                .orElse(Decoded.refused("bad-petname", RULE + Label.hintFor(typed)));
    }

    private static boolean isValid(String text) {
        return text.length() <= MAX_CHARS && Label.isValid(text) && !RESERVED.contains(text);
    }
}
