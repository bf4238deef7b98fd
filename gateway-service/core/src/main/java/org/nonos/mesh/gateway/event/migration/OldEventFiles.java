package org.nonos.mesh.gateway.event.migration;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.gateway.event.BatchRows;
import org.nonos.mesh.gateway.event.EventBatch;
import org.nonos.mesh.gateway.event.FeedId;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.identity.PostQuantumKey;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Reads the files of release 0.6.0, which have {@code heard at i64 | event (length u16)} and perhaps a countersignature. */
public final class OldEventFiles {
    private static final Bytes32 NO_KEY = Bytes32.of(new byte[Bytes32.LENGTH]);

    private record Old(long heardAtMillis, OperatorEvent event, Bytes32 keyHash) {}

    private OldEventFiles() {}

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

    /** Returns the journal's rows for the contents of these files. */
    public static List<Write> rowsOf(List<byte[]> files) {
        List<Old> events = files.stream()
                .flatMap(file -> read(file).stream())
                .sorted(Comparator.comparingLong(Old::heardAtMillis)
                        .thenComparingLong(it -> it.event().atMillis()))
                .toList();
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
