package org.nonos.mesh.gateway.service.event;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Stream;
import org.nonos.mesh.gateway.event.EventLog;
import org.nonos.mesh.gateway.event.EventMessage;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One file for each operator event, named by its id. While the disk fails, events are kept in memory and by peers. */
record EventFiles(Path folder) implements EventLog.Storage {
    private static final Logger LOG = LoggerFactory.getLogger(EventFiles.class);

    @Override
    public Map<Bytes32, byte[]> load() {
        Map<Bytes32, byte[]> rows = new HashMap<>();
        try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
            for (Path file : files.toList()) {
                String name = folder.relativize(file).toString();
                if (name.matches("[0-9a-f]{64}")) {
                    try (InputStream in = Files.newInputStream(file)) {
                        rows.put(Bytes32.of(HexFormat.of().parseHex(name)), in.readNBytes(EventMessage.MAX_BYTES));
                    }
                }
            }
        } catch (IOException | UncheckedIOException e) {
            warn("read", e);
        }
        return rows;
    }

    @Override
    public void put(Bytes32 id, byte[] row) {
        try {
            DataFolder.createPrivate(folder);
            DataFolder.replacePrivateFile(folder.resolve(id.hex()), row);
        } catch (IOException | StoreException e) {
            warn("store", e);
        }
    }

    @Override
    public void delete(Bytes32 id) {
        try {
            Files.deleteIfExists(folder.resolve(id.hex()));
        } catch (IOException e) {
            warn("delete", e);
        }
    }

    private void warn(String verb, Exception cause) {
        LOG.warn("cannot {} an operator event in {} ({}); check the disk", verb, folder, cause.getMessage());
    }
}
