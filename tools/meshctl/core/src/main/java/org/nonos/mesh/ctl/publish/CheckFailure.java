package org.nonos.mesh.ctl.publish;

import java.util.function.UnaryOperator;
import org.nonos.mesh.ctl.client.CtlFailure;

/** Files have failed a check that capsules and shares have in common. The check words its message for both. */
public class CheckFailure extends CtlFailure {

    static final String PUBLISHED = "published";

    private static final long serialVersionUID = 1;

    private final String aboutShare;

    /** @param sentence is given the word "published" or "shared" */
    CheckFailure(int exitCode, UnaryOperator<String> sentence) {
        super(exitCode, sentence.apply(PUBLISHED));
        this.aboutShare = sentence.apply("shared");
    }

    /** Returns what the user of {@code mesh share} is told of any failure. */
    public static CtlFailure ofShare(CtlFailure failure) {
        return failure instanceof CheckFailure check ? new CtlFailure(check.exitCode(), check.aboutShare) : failure;
    }
}
