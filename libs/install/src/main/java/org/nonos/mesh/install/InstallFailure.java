package org.nonos.mesh.install;

/** The installer refuses to write a folder. The message names the cause and the remedy. */
public class InstallFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Says what has to change before another attempt can succeed. */
    public enum Kind {
        /** Something on the disk or in the version is in the way. */
        BLOCKED,
        /** The chosen path or option can never work. */
        UNSUPPORTED,
        /** The installer's own records cannot be read. */
        DAMAGED,
        /** The same request may succeed later. */
        TRANSIENT
    }

    private final Kind kind;

    InstallFailure(String sentence) {
        this(Kind.BLOCKED, sentence);
    }

    InstallFailure(Kind kind, String sentence) {
        super(sentence);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
