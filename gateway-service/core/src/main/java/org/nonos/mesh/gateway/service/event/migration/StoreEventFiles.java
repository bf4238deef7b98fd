package org.nonos.mesh.gateway.service.event.migration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.gateway.event.BatchRows;
import org.nonos.mesh.gateway.event.migration.OldEventFiles;
import org.nonos.mesh.gateway.service.migration.GatewayData;
import org.nonos.mesh.kit.store.SqliteStore;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.platform.migration.Migration;
import org.springframework.util.FileSystemUtils;

/** Up to release 0.6.0, each operator event had a file. The events move into the journal. They keep their ids, but are no longer offered to peers. */
public record StoreEventFiles() implements Migration<GatewayData> {
    @Override
    public int format() {
        return 18;
    }

    @Override
    public void apply(GatewayData data) throws IOException {
        Path folder = data.folder().resolve("events");
        if (Files.isDirectory(folder)) {
            try (Store store = SqliteStore.openMending(data.folder().resolve("events.db"))) {
                // One transaction stores all events, so a repeated step only deletes the remaining files.
                if (store.page(BatchRows.INDEX, new byte[0], 1).isEmpty()) {
                    store.commit(OldEventFiles.rowsOf(readAll(folder)));
                }
            }
            FileSystemUtils.deleteRecursively(folder);
        }
    }

    private static List<byte[]> readAll(Path folder) throws IOException {
        List<byte[]> contents = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.sorted().toList()) {
                if (folder.relativize(file).toString().matches("[0-9a-f]{64}")) {
                    contents.add(Files.readAllBytes(file));
                }
            }
        }
        return contents;
    }
}
