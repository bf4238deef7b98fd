package org.nonos.mesh.tests.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.zone.Snapshot;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneEntry;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneReader;

/** The files that somebody has got, and the head that led to them. */
record Reading(ZoneHead head, Map<String, String> files) {
    /** Decrypts a version. The result is empty if the head is a withdrawal, or if a chunk is missing. */
    static Optional<Reading> of(ZoneHead head, ZoneAddress address, Function<ChunkId, Optional<PackChunk>> chunks) {
        Optional<Snapshot> snapshot = head.open(address).asOptional().flatMap(ZoneContent::files);
        if (snapshot.isEmpty()) {
            return Optional.empty();
        }
        try {
            ZoneReader reader = new ZoneReader(
                    snapshot.get(),
                    (pack, index) -> chunks.apply(new ChunkId(pack, index))
                            .orElseThrow(IOException::new)
                            .content());
            Map<String, String> files = new TreeMap<>();
            reader.walk("", entry -> {
                if (entry.kind() != ZoneEntry.Kind.FOLDER) {
                    files.put(
                            entry.path(),
                            new String(reader.read(entry, 0, entry.bytes()).readAllBytes(), UTF_8));
                }
            });
            return Optional.of(new Reading(head, files));
        } catch (IOException missing) {
            return Optional.empty();
        }
    }
}
