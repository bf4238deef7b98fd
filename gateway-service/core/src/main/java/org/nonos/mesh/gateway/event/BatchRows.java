package org.nonos.mesh.gateway.event;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Reads and writes the rows in which operator events are stored. Both rows of a batch have the journal id of its last event as their key. */
public final class BatchRows {
    /** A row is {@code heard at i64 | key hash 32 | batch}. */
    static final String CONTENT = "batches";
    /** A row is an {@link Entry}. A start reads only this table. */
    public static final String INDEX = "batch_index";

    private static final int HEADER_BYTES = Long.BYTES + Bytes32.LENGTH;

    private BatchRows() {}

    /**
     * Holds the facts about a batch that the node keeps in memory.
     *
     * @param bornAtMillis is when the batch entered the mesh, by this node's clock, because the issuer's clock may be wrong
     */
    public record Entry(long lastId, FeedId feed, long number, int count, int bytes, long bornAtMillis) {
        public static Entry of(long lastId, EventBatch.Verified it, long bornAtMillis) {
            return new Entry(
                    lastId,
                    it.batch().feed(),
                    it.batch().number(),
                    it.batch().events().size(),
                    it.encoded().length,
                    bornAtMillis);
        }

        static Entry ofRow(Write row) {
            ByteReader in = new ByteReader(Journal.valueOf(row));
            return new Entry(Journal.idOf(row.key()), FeedId.read(in), in.u32(), in.u16(), in.u16(), in.i64());
        }

        /** Makes the entry anew from a row of {@link #CONTENT}. The batch then counts as born when this node heard of it. */
        static Entry ofContent(Write row) {
            ByteReader in = new ByteReader(Journal.valueOf(row));
            long heardAtMillis = in.i64();
            Bytes32 _ = in.bytes32();
            int bytes = in.remaining();
            EventBatch batch = EventBatch.readBody(in);
            return new Entry(
                    Journal.idOf(row.key()),
                    batch.feed(),
                    batch.number(),
                    batch.events().size(),
                    bytes,
                    heardAtMillis);
        }

        Write rowIn(String table) {
            ByteWriter row = feed.writeTo(new ByteWriter())
                    .u32(number)
                    .u16(count)
                    .u16(bytes)
                    .i64(bornAtMillis);
            return Write.put(table, Journal.keyOf(lastId), row.toArray());
        }
    }

    public static List<Write> put(Entry entry, EventBatch.Verified batch, long heardAtMillis) {
        byte[] key = Journal.keyOf(entry.lastId());
        ByteWriter content =
                new ByteWriter().i64(heardAtMillis).bytes32(batch.keyHash()).bytes(batch.encoded());
        return List.of(entry.rowIn(INDEX), Write.put(CONTENT, key, content.toArray()));
    }

    static List<Write> delete(Entry entry) {
        byte[] key = Journal.keyOf(entry.lastId());
        return List.of(Write.delete(INDEX, key), Write.delete(CONTENT, key));
    }

    /** Returns the batch as its issuer has signed it, unless its row is missing. */
    static Optional<byte[]> encoded(Rows rows, Entry entry) {
        return rows.get(CONTENT, Journal.keyOf(entry.lastId()))
                .map(row -> Arrays.copyOfRange(row, HEADER_BYTES, row.length));
    }

    /** Returns the events of the batch with that last id, oldest first. There are none if the batch has been evicted. */
    public static List<JournalReader.Message> messages(Rows rows, long lastId) {
        return rows.get(CONTENT, Journal.keyOf(lastId))
                .map(row -> messages(lastId, row))
                .orElse(List.of());
    }

    static List<JournalReader.Message> messages(long lastId, byte[] row) {
        ByteReader in = new ByteReader(row);
        long heardAtMillis = in.i64();
        Bytes32 keyHash = in.bytes32();
        List<OperatorEvent> events = EventBatch.readBody(in).events();
        long firstId = lastId - events.size() + 1;
        return IntStream.range(0, events.size())
                .mapToObj(i -> new JournalReader.Message(firstId + i, heardAtMillis, keyHash, events.get(i)))
                .toList();
    }
}
