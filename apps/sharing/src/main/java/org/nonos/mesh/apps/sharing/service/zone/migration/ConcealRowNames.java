package org.nonos.mesh.apps.sharing.service.zone.migration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.service.zone.disk.FileTables;
import org.nonos.mesh.apps.sharing.service.zone.disk.ZoneDisk;
import org.nonos.mesh.gateway.service.migration.GatewayData;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.migration.Migration;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** Release 0.2.0 named the files of a reader's rows after their keys, which show what the user reads. */
record ConcealRowNames() implements Migration<GatewayData> {

    @Override
    public int format() {
        return 10;
    }

    @Override
    public void apply(GatewayData data) throws IOException {
        FileTables tables = ZoneDisk.keyTables(data.folder(), data.key().get(), new SecureRandom());
        for (String table : List.of("names", "highest", "denied")) {
            Path folder = data.folder().resolve(ZoneDisk.KEYS).resolve(table);
            if (Files.isDirectory(folder)) {
                try (Stream<Path> files = Files.list(folder)) {
                    for (Path file : files.toList()) {
                        if (Bytes32.parseHex(String.valueOf(file.getFileName()))
                                instanceof Decoded.Ok<Bytes32>(Bytes32 key)) {
                            DurableFiles.rename(file, folder.resolve(tables.concealedName(table, key)));
                        }
                    }
                }
                DurableFiles.syncFolder(folder);
            }
        }
    }
}
