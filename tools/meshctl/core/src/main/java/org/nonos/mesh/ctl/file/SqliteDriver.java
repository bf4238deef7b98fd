package org.nonos.mesh.ctl.file;

import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.platform.process.LibraryFolder;
import org.nonos.mesh.platform.process.SqliteLoader;
import org.sqlite.SQLiteJDBCLoader;
import org.sqlite.util.LibraryLoaderUtil;

/** Loads SQLite for the few commands that need it. */
public final class SqliteDriver {
    private SqliteDriver() {}

    /** @throws CtlFailure if the native library cannot be loaded */
    public static void load() {
        if (!SqliteLoader.load(LibraryLoaderUtil::getNativeLibResourcePath, SQLiteJDBCLoader::initialize)) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    "SQLite cannot be loaded from " + LibraryFolder.current()
                            + "; that folder needs free space and must allow programs to run. Name another one with"
                            + " JDK_JAVA_OPTIONS=-Dmesh.native-dir=FOLDER");
        }
    }
}
