package org.nonos.mesh.zone.selection;

/** Why a file or folder is left out. */
public enum Exclusion {
    GIT("git"),
    WORKING_FOLDER("mesh"),
    EXCLUDE_OPTION("exclude"),
    IGNORE_FILE("meshignore"),
    GIT_IGNORED("gitignore"),
    SECRET("secret");

    private final String code;

    Exclusion(String code) {
        this.code = code;
    }

    /** For JSON. */
    public String code() {
        return code;
    }
}
