package org.nonos.mesh.gateway.service.event.migration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.gateway.event.BatchRows;
import org.nonos.mesh.gateway.event.EventBatch;
import org.nonos.mesh.gateway.event.FeedId;
import org.nonos.mesh.gateway.service.migration.GatewayData;
import org.nonos.mesh.kit.store.SqliteStore;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.platform.migration.Migration;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.identity.PostQuantumKey;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.springframework.util.FileSystemUtils;

/**
 * Up to release 0.6.0, each operator event had a file in the folder {@code events}, with {@code heard at i64 | event (length u16)} and
 * perhaps a countersignature. The events move into the journal. They keep their ids, but are no longer offered to peers.
 */
public record StoreEventFiles() implements Migration<GatewayData> {
    private static final Bytes32 NO_KEY = Bytes32.of(new byte[Bytes32.LENGTH]);

    private record Old(long heardAtMillis, OperatorEvent event, Bytes32 keyHash) {}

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
                    store.commit(writes(readAll(folder)));
                }
            }
            FileSystemUtils.deleteRecursively(folder);
        }
    }

    private static List<Old> readAll(Path folder) throws IOException {
        List<Old> events = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.sorted().toList()) {
                if (folder.relativize(file).toString().matches("[0-9a-f]{64}")) {
                    read(Files.readAllBytes(file)).ifPresent(events::add);
                }
            }
        }
        events.sort(Comparator.comparingLong(Old::heardAtMillis)
                .thenComparingLong(it -> it.event().atMillis()));
        return events;
    }

    /** The countersignature was verified before it was stored. A damaged event is left out, as earlier releases did. */
    private static Optional<Old> read(byte[] row) {
        ByteReader in = new ByteReader(row);
        long heardAtMillis = in.i64();
        byte[] event = in.var(OperatorEvent.MAX_BYTES);
        Bytes32 keyHash = in.remaining() < PostQuantumKey.BYTES
                ? NO_KEY
                : new PostQuantumKey(in.bytes(PostQuantumKey.BYTES)).hash();
        return OperatorEvent.decode(event).asOptional().map(it -> new Old(heardAtMillis, it, keyHash));
    }

    private static List<Write> writes(List<Old> events) {
        List<Write> writes = new ArrayList<>();
        long id = 0;
        for (Old old : events) {
            id++;
            FeedId feed = new FeedId(
                    new FeedId.Topic(old.event().issuer(), old.event().type()), FeedId.LOCAL_RUN);
            EventBatch batch = new EventBatch(feed, id, List.of(old.event()));
            EventBatch.Verified unsigned = new EventBatch.Verified(batch, old.keyHash(), batch.body());
            writes.addAll(BatchRows.put(
                    BatchRows.Entry.of(id, unsigned, old.heardAtMillis()), unsigned, old.heardAtMillis()));
        }
        return writes;
    }
}
