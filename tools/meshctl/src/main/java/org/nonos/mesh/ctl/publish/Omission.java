package org.nonos.mesh.ctl.publish;

/** Why a file or folder is left out. */
public enum Omission {
    GIT("git", "version control"),
    WORKING_FOLDER("mesh", "a working folder of mesh"),
    EXCLUDE_OPTION("exclude", "--exclude"),
    IGNORE_FILE("meshignore", IgnoreRules.FILE),
    SECRET("secret", "may be secret; --include-secrets includes it");

    /** For JSON. */
    final String code;

    final String reason;

    Omission(String code, String reason) {
        this.code = code;
        this.reason = reason;
    }
}
