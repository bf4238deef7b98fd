package org.nonos.mesh.kit.store;

import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.platform.process.LibraryFolder;
import org.nonos.mesh.platform.process.SqliteLoader;
import org.sqlite.SQLiteJDBCLoader;
import org.sqlite.util.LibraryLoaderUtil;

/** Calls {@link SqliteLoader} for a node, and tells the operator if the folder for native libraries is unusable. */
public final class SqliteLibrary {
    private SqliteLibrary() {}

    /** @throws OperatorError if no folder allows the library to run */
    public static void load() {
        // After any other failure, the driver tries again and reports the cause.
        if (!SqliteLoader.load(LibraryLoaderUtil::getNativeLibResourcePath, SQLiteJDBCLoader::initialize)
                && !LibraryFolder.allowsExecution(LibraryFolder.current())) {
            throw new OperatorError(
                    "native-folder",
                    "The node cannot load its native libraries, because " + LibraryFolder.current()
                            + " is not writable or is mounted noexec. Name a folder that allows execution with"
                            + " JDK_JAVA_OPTIONS=-Dmesh.native-dir=FOLDER.");
        }
    }
}
