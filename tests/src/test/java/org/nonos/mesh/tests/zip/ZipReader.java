package org.nonos.mesh.tests.zip;

/** These are the product's ways to get a file out of a ZIP capsule. */
enum ZipReader {
    /** A browser asks the capsule's site for the file. */
    SITE,
    /** The capsule's program reads the file under {@code mesh capsule run}. */
    RUN,
    /** The user runs {@code mesh get CAPSULE/path}. */
    GET_FILE,
    /** The user runs {@code mesh get CAPSULE}, and the capsule's name says that it is a published folder. */
    GET_FOLDER,
    /** The user runs {@code mesh get CAPSULE --unpack}. */
    GET_UNPACK,
    /** A followed folder takes the capsule with {@code --unpack}. */
    FOLLOW
}
