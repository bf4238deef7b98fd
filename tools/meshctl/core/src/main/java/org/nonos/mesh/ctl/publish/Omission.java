package org.nonos.mesh.ctl.publish;

import org.nonos.mesh.zone.selection.Exclusion;
import org.nonos.mesh.zone.selection.SelectionRules;

/** An {@link Exclusion} in the command's words. */
public enum Omission {
    GIT(Exclusion.GIT, "version control"),
    WORKING_FOLDER(Exclusion.WORKING_FOLDER, "a working folder of mesh"),
    EXCLUDE_OPTION(Exclusion.EXCLUDE_OPTION, "--exclude"),
    IGNORE_FILE(Exclusion.IGNORE_FILE, SelectionRules.IGNORE_FILE),
    LOCK_FILE("lock-file", "a lock or swap file"),
    JOURNAL("journal", "a working file of a database, whose changes are in the database"),
    GIT_IGNORED(Exclusion.GIT_IGNORED, "Git ignores it; --include-secrets includes it"),
    OWNER_ONLY("owner-only", "only its owner can read it; --include-secrets includes it"),
    HELD_BACK(
            "owner-only",
            "only its owner can read it, so readers keep any earlier version; chmod or --include-secrets shares it, and --exclude removes it"),
    SECRET(Exclusion.SECRET, "may be secret; --include-secrets includes it");

    /** For JSON. */
    final String code;

    final String reason;

    Omission(Exclusion exclusion, String reason) {
        this(exclusion.code(), reason);
    }

    Omission(String code, String reason) {
        this.code = code;
        this.reason = reason;
    }

    /** Returns whether the command has chosen this omission to protect the user, who may not expect it. */
    boolean isPrecaution() {
        return this == SECRET || this == GIT_IGNORED || this == OWNER_ONLY || this == HELD_BACK;
    }

    static Omission of(Exclusion exclusion) {
        return valueOf(exclusion.name());
    }
}
