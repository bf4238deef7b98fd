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
public final class WriteBuffer implements RowTables {

    private static final String TABLE = "commits";
    private static final byte[] LAST = {0};
    /** Most searches end within their first rows, so pages begin small and then double. */
    private static final int FIRST_PAGE_ROWS = 2;

    private static final int MAX_PAGE_ROWS = 512;

    /** The rows that one query has read, with the deletions among them. */
    private record Page(List<Write> rows, int limit) {}

    /** All rows after the first key, up to and including the last, are deleted. */
    private record Gap(byte[] after, byte[] last) {

        boolean contains(byte[] key) {
            return Arrays.compareUnsigned(after, key) <= 0 && Arrays.compareUnsigned(key, last) <= 0;
        }
    }

    private final Rows store;
    private final Map<String, NavigableMap<byte[], Write>> untaken = new TreeMap<>();
    private final Map<String, NavigableMap<byte[], Write>> uncommitted = new HashMap<>();

    /** Evictions delete an index's first rows one by one. Without these gaps, each would read all earlier deletions again. */
    private final Map<String, Gap> gaps = new HashMap<>();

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

    @Override
    public void write(Write write) {
        if (write.value() != null) {
            gaps.computeIfPresent(write.table(), (_, gap) -> gap.contains(write.key()) ? null : gap);
        }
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
            gaps.clear();
        }
    }

    @Override
    public Optional<byte[]> get(String table, byte[] key) {
        Write own = uncommitted.containsKey(table) ? rowsOf(uncommitted, table).get(key) : null;
        return own == null ? store.get(table, key) : Optional.ofNullable(own.value());
    }

    @Override
    public Stream<Write> after(String table, byte[] key) {
        return Stream.iterate(
                        firstPage(table, key),
                        page -> !page.rows().isEmpty(),
                        page -> page.rows().size() < page.limit()
                                ? new Page(List.of(), page.limit())
                                : page(table, page.rows().getLast().key(), Math.min(2 * page.limit(), MAX_PAGE_ROWS)))
                .flatMap(page -> page.rows().stream())
                .filter(row -> row.value() != null);
    }

    /** Skips the pages that hold only deletions, and remembers them as the table's gap. */
    private Page firstPage(String table, byte[] key) {
        Gap known = gaps.get(table);
        Gap gap = known != null && known.contains(key) ? known : new Gap(key, key);
        Page page = page(table, gap.last(), FIRST_PAGE_ROWS);
        while (!page.rows().isEmpty() && page.rows().stream().allMatch(row -> row.value() == null)) {
            gap = new Gap(gap.after(), page.rows().getLast().key());
            gaps.put(table, gap);
            page = page(table, gap.last(), Math.min(2 * page.limit(), MAX_PAGE_ROWS));
        }
        return page;
    }

    private Page page(String table, byte[] key, int limit) {
        List<Write> stored = store.after(table, key, limit);
        Iterator<Write> own =
                rowsOf(uncommitted, table).tailMap(key, false).values().iterator();
        if (!own.hasNext()) {
            return new Page(stored, limit);
        }
        NavigableMap<byte[], Write> merged = new TreeMap<>(Arrays::compareUnsigned);
        stored.forEach(row -> merged.put(row.key(), row));
        for (int count = 0; count < limit && own.hasNext(); count++) {
            Write write = own.next();
            merged.put(write.key(), write);
        }
        return new Page(merged.values().stream().limit(limit).toList(), limit);
    }
}
