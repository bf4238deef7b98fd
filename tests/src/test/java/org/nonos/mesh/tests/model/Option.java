package org.nonos.mesh.tests.model;

/** What a share can be given, or what happens to it. */
enum Option {
    FRESH,
    NO_COPIES,
    ONE_COPY,
    FIVE_COPIES,
    FOR_AN_HOUR,
    FOR_A_MONTH,
    OVERWRITE,
    FORCE,
    DIRECT,
    EXCLUDE,
    RESET_EXCLUDES,
    INCLUDE_SECRETS,
    /** The name is shared from its second folder. */
    OTHER_FOLDER,
    /** The update has a file that exceeds the small mirror's quota. */
    LARGE,
    /** The user presses Ctrl-C at the step's moment. */
    CANCEL
}
