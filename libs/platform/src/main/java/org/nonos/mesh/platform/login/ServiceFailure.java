package org.nonos.mesh.platform.login;

/** The service manager is missing or refuses. The message says what to do. */
public final class ServiceFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    public enum Kind {
        UNAVAILABLE,
        /** A service of that name was not written by this program. */
        FOREIGN,
        REFUSED
    }

    private final Kind kind;

    ServiceFailure(Kind kind, String sentence) {
        super(sentence);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
