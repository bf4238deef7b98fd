package org.nonos.mesh.platform.process;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.nonos.mesh.platform.file.FileTrees;

/**
 * Loads SQLite's native library, and deletes its file at once. The driver itself would compare its copy byte by byte, and would
 * leave it behind whenever the process is killed. This module has no dependencies, so callers pass in two methods of the driver.
 */
public final class SqliteLoader {
    private static final String PATH_PROPERTY = "org.sqlite.lib.path";

    /** An operator may have named a folder in the driver's own way. That folder is tried first. */
    private static final String DRIVERS_FOLDER_PROPERTY = "org.sqlite.tmpdir";

    private static boolean loaded;

    private SqliteLoader() {}

    /**
     * Returns whether the library is loaded, or the operator has named a copy that the driver will load.
     *
     * @param resourceFolder returns the folder of the driver's jar that holds the library for this system
     * @param initialize makes the driver load the library
     */
    public static synchronized boolean load(Supplier<String> resourceFolder, Callable<Boolean> initialize) {
        if (loaded || System.getProperty(PATH_PROPERTY) != null) {
            return true;
        }
        Optional<Path> parent = folder();
        if (parent.isEmpty()) {
            return false;
        }
        String name = System.mapLibraryName("sqlitejdbc");
        try (InputStream packed = SqliteLoader.class.getResourceAsStream(resourceFolder.get() + "/" + name)) {
            Path folder = LibraryFolder.createPrivate(parent.get());
            try {
                if (packed != null) {
                    Files.copy(packed, folder.resolve(name));
                    System.setProperty(PATH_PROPERTY, folder.toString());
                }
                loaded = initialize.call();
            } finally {
                System.clearProperty(PATH_PROPERTY);
                if (LibraryFolder.canDeleteLoaded()) {
                    FileTrees.delete(folder);
                }
            }
        } catch (Exception e) {
            // The result tells the caller that the library is missing.
        }
        return loaded;
    }

    /** Returns the folder into which the library is unpacked, unless none of the named ones allows execution. */
    static Optional<Path> folder() {
        return Stream.concat(
                        Stream.ofNullable(System.getProperty(DRIVERS_FOLDER_PROPERTY))
                                .map(Path::of),
                        Stream.of(LibraryFolder.current()))
                .filter(LibraryFolder::allowsExecution)
                .findFirst();
    }
}
