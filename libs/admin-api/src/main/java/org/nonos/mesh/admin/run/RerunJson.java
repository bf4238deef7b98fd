package org.nonos.mesh.admin.run;

import org.nonos.mesh.admin.JsonEnums;

/**
 * The result of repeating an attested run.
 *
 * @param verdict same, differs or cannot-tell
 */
public record RerunJson(String verdict, String sentence, String recordId) {

    /** The values of {@code verdict}; {@code UNKNOWN} stands for any other. */
    public enum Verdict {
        SAME,
        DIFFERS,
        CANNOT_TELL,
        UNKNOWN
    }

    public Verdict knownVerdict() {
        return JsonEnums.parse(verdict, Verdict.UNKNOWN);
    }
}
