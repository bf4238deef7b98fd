package org.nonos.mesh.state.catalogue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;

/**
 * A store as it will be once the core's writes are committed. Writes stay here until the store shows the number that went
 * with the last of them.
 */
public final class WriteBuffer {

    private static final String TABLE = "commits";
    private static final byte[] LAST = {0};
    private static final int PAGE_ROWS = 16;

    private final Rows store;
    private final Map<String, NavigableMap<byte[], Write>> untaken = new TreeMap<>();
    private final Map<String, NavigableMap<byte[], Write>> uncommitted = new HashMap<>();
    private long taken;

    public WriteBuffer(Rows store) {
        this.store = store;
        this.taken = committed();
    }

    private long committed() {
        return store.get(TABLE, LAST)
                .map(number ->
                        ByteBuffer.wrap(Arrays.copyOf(number, Long.BYTES)).getLong())
                .orElse(0L);
    }

    void write(Write write) {
        rowsOf(untaken, write.table()).put(write.key(), write);
        rowsOf(uncommitted, write.table()).put(write.key(), write);
    }

    private static NavigableMap<byte[], Write> rowsOf(Map<String, NavigableMap<byte[], Write>> tables, String table) {
        return tables.computeIfAbsent(table, _ -> new TreeMap<>(Arrays::compareUnsigned));
    }

    /** What is to be committed, in one transaction. */
    public List<Write> take() {
        if (untaken.isEmpty()) {
            return List.of();
        }
        List<Write> writes = new ArrayList<>();
        untaken.values().forEach(rows -> writes.addAll(rows.values()));
        untaken.clear();
        writes.add(Write.put(
                TABLE, LAST, ByteBuffer.allocate(Long.BYTES).putLong(++taken).array()));
        return List.copyOf(writes);
    }

    /** Frees the memory of writes that the store holds by now. */
    public void forgetCommitted() {
        if (!uncommitted.isEmpty() && untaken.isEmpty() && committed() == taken) {
            uncommitted.clear();
        }
    }

    Optional<byte[]> get(String table, byte[] key) {
        Write own = uncommitted.containsKey(table) ? rowsOf(uncommitted, table).get(key) : null;
        return own == null ? store.get(table, key) : Optional.ofNullable(own.value());
    }

    /** The rows that follow a key, ascending, and read as they are needed. */
    Stream<Write> after(String table, byte[] key) {
        return Stream.iterate(
                        page(table, key),
                        page -> !page.isEmpty(),
                        page -> page(table, page.getLast().key()))
                .flatMap(List::stream)
                .filter(row -> row.value() != null);
    }

    /** With the deletions among them. */
    private List<Write> page(String table, byte[] key) {
        NavigableMap<byte[], Write> merged = new TreeMap<>(Arrays::compareUnsigned);
        store.after(table, key, PAGE_ROWS).forEach(row -> merged.put(row.key(), row));
        Iterator<Write> own =
                rowsOf(uncommitted, table).tailMap(key, false).values().iterator();
        for (int count = 0; count < PAGE_ROWS && own.hasNext(); count++) {
            Write write = own.next();
            merged.put(write.key(), write);
        }
        return merged.values().stream().limit(PAGE_ROWS).toList();
    }
}
