package org.nonos.mesh.kit.store;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.process.LibraryFolder;
import org.sqlite.SQLiteJDBCLoader;
import org.sqlite.util.LibraryLoaderUtil;

/**
 * Loads SQLite's native library, and deletes its file at once. The driver itself would compare its copy byte by byte, and would
 * leave it behind whenever the process is killed.
 */
public final class SqliteLibrary {
    private static final String PATH_PROPERTY = "org.sqlite.lib.path";

    private static boolean loaded;

    private SqliteLibrary() {}

    /** @throws OperatorError if no folder allows the library to run */
    public static synchronized void load() {
        if (loaded || System.getProperty(PATH_PROPERTY) != null) {
            return;
        }
        if (!LibraryFolder.allowsExecution(LibraryFolder.current())) {
            throw new OperatorError(
                    "native-folder",
                    "The node cannot load its native libraries, because " + LibraryFolder.current()
                            + " is not writable or is mounted noexec. Name a folder that allows execution with"
                            + " JDK_JAVA_OPTIONS=-Dmesh.native-dir=FOLDER.");
        }
        String name = LibraryLoaderUtil.getNativeLibName();
        try (InputStream packed =
                SQLiteJDBCLoader.class.getResourceAsStream(LibraryLoaderUtil.getNativeLibResourcePath() + "/" + name)) {
            if (packed != null) {
                Path folder = LibraryFolder.createPrivate();
                try {
                    Files.copy(packed, folder.resolve(name));
                    System.setProperty(PATH_PROPERTY, folder.toString());
                    loaded = SQLiteJDBCLoader.initialize();
                } finally {
                    System.clearProperty(PATH_PROPERTY);
                    FileTrees.delete(folder);
                }
            }
        } catch (Exception e) {
            // Windows cannot delete a loaded library. After any other failure, the driver tries again and reports the
            // cause.
        }
    }
}
