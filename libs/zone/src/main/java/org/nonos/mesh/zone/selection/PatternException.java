package org.nonos.mesh.zone.selection;

/** Patterns that may fail to protect what their author meant. The message names the place and the remedy. */
public final class PatternException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean inOption;

    PatternException(boolean inOption, String message) {
        super(message);
        this.inOption = inOption;
    }

    /** Whether the pattern was given as an option, and not in a file. */
    public boolean inOption() {
        return inOption;
    }
}
