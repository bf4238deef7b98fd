package org.nonos.mesh.install;

/** The files that have arrived are not those that their owner has announced. */
public final class BadArchive extends InstallFailure {
    private static final long serialVersionUID = 1;

    public BadArchive(String problem) {
        super("the files were refused: " + problem + "; ask their owner to share them again");
    }
}
