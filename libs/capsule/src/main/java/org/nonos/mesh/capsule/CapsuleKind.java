package org.nonos.mesh.capsule;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** How a capsule is used. */
public enum CapsuleKind {
    /** Runs once, from input to output. */
    PROGRAM,
    /** Runs for each request, as a CGI script does (RFC 3875). */
    WEB,
    /** Files alone. */
    SITE;

    /** As in capsule.json. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Empty for a word that is none. */
    public static Optional<CapsuleKind> ofId(String id) {
        return Arrays.stream(values()).filter(kind -> kind.id().equals(id)).findFirst();
    }
}
