package org.nonos.mesh.platform.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tells file systems apart. */
public final class Volumes {
    private Volumes() {}

    /** Returns a name that is equal for paths on one file system, even in different containers of one host. */
    public static String idOf(Path path) {
        try {
            return String.valueOf(
                    path.getFileSystem().supportedFileAttributeViews().contains("unix")
                            ? Files.getAttribute(path, "unix:dev")
                            : Files.getFileStore(path));
        } catch (IOException missing) {
            return path.toString();
        }
    }
}
