package org.nonos.mesh.apps.sharing.service.zone.migration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.service.zone.disk.ZoneDisk;
import org.nonos.mesh.gateway.service.migration.GatewayData;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.migration.Migration;

/** Release 0.2.0 encrypted neither the names nor the contents of cached chunks. They can be fetched again. */
record DeletePlainCache() implements Migration<GatewayData> {

    @Override
    public int format() {
        return 11;
    }

    @Override
    public void apply(GatewayData data) throws IOException {
        Path cache = data.folder().resolve(ZoneDisk.CACHE);
        if (Files.isDirectory(cache)) {
            try (Stream<Path> files = Files.list(cache)) {
                for (Path file : files.toList()) {
                    if (String.valueOf(file.getFileName()).matches("[0-9a-f]{64}-\\d{1,5}")) {
                        DurableFiles.delete(file);
                    }
                }
            }
            DurableFiles.syncFolder(cache);
        }
    }
}
