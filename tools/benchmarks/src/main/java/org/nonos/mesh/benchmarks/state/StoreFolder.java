package org.nonos.mesh.benchmarks.state;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.nonos.mesh.kit.store.SqliteStore;
import org.nonos.mesh.kit.store.Store;

/** A temporary folder for stores. */
record StoreFolder(Path path) implements AutoCloseable {

    static StoreFolder create() throws IOException {
        return new StoreFolder(Files.createTempDirectory("mesh-records-"));
    }

    /** As a node opens its own. */
    Store open(String name) {
        return SqliteStore.openMending(path.resolve(name));
    }

    @Override
    public void close() throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(path);
    }
}
