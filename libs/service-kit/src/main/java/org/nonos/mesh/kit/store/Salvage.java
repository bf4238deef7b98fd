package org.nonos.mesh.kit.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.nonos.mesh.protocol.core.Write;

/**
 * Copies every intact row of a damaged file. It first follows each table's tree as far as its pages can be read. It then searches the
 * pages that no tree has reached, such as those below a lost branch, and places their rows by their {@link RowChecksum}. Free pages are
 * left out, because they still hold rows that have been deleted or replaced.
 */
final class Salvage {

    private static final int BATCH_ROWS = 1_000;
    private static final int BATCH_BYTES = 2 << 20;

    /** SQLite builds no deeper tree, so a deeper one is damage. */
    private static final int MAX_DEPTH = 20;

    private static final int FREE_COUNT_AT = 36;

    /**
     * Says what was saved.
     *
     * @param damagedTables have a row or a page that could not be read
     * @param schemaIsWhole is false if other tables may be damaged too
     */
    record Result(long rows, SortedSet<String> damagedTables, boolean schemaIsWhole) {}

    /** Takes the columns of a row, and returns whether they were intact. */
    private interface RowTaker {
        boolean take(List<byte[]> columns) throws SQLException;
    }

    private final PageFile from;
    private final SqliteFile to;
    private final BitSet free = new BitSet();
    private final BitSet reached = new BitSet();

    /** A wrong name or pointer has led to these pages, which hold no row of the table that reached them. */
    private final BitSet foreign = new BitSet();

    private final Map<String, Integer> rootsBySqlName = new TreeMap<>();
    private final Map<Integer, String> tablesByTag = new HashMap<>();
    private final SortedSet<String> damagedTables = new TreeSet<>();
    private final SortedSet<String> wholeTables = new TreeSet<>();
    private final List<Write> waiting = new ArrayList<>();
    private long waitingBytes;
    private long rows;

    private Salvage(PageFile from, SqliteFile to) {
        this.from = from;
        this.to = to;
    }

    /** @throws SQLException when the rows cannot be written */
    static Result copy(Path damaged, SqliteFile to) throws SQLException, IOException {
        try (PageFile from = PageFile.open(damaged)) {
            return new Salvage(from, to).run();
        }
    }

    private Result run() throws SQLException, IOException {
        findFreePages();
        boolean schemaIsWhole = walk(1, true, 0, this::takeSchemaRow);
        for (Map.Entry<String, Integer> root : rootsBySqlName.entrySet()) {
            copyTree(root.getKey(), root.getValue());
        }
        flush();
        reached.andNot(foreign);
        learn(SqliteFile.NAMES);
        to.walk(SqliteFile.NAMES, (name, _) -> learn(new String(name, UTF_8)));
        searchUnreached(this::takeName);
        // The first page of the free list may be empty, and then goes unnoticed.
        boolean knowsFreePages = free.cardinality() + 1 >= from.page(1).getInt(FREE_COUNT_AT);
        searchUnreached(columns -> adopt(columns, knowsFreePages));
        flush();
        return new Result(rows, damagedTables, schemaIsWhole);
    }

    /** The pages that list the free ones are told by their form, because the header or the chain that leads to them may be lost. */
    private void findFreePages() throws IOException {
        for (int number = 2; from.has(number); number++) {
            ByteBuffer page = from.page(number);
            int count = page.getInt(Integer.BYTES);
            if (page.get(0) == 0 && count > 0 && count <= PageFile.PAGE_BYTES / Integer.BYTES - 2) {
                int[] listed = IntStream.range(0, count)
                        .map(index -> page.getInt((2 + index) * Integer.BYTES))
                        .toArray();
                // A cut file has lost some of the pages that are listed.
                if (IntStream.of(listed).allMatch(it -> it > 1 && it < 1 << 24)) {
                    free.set(number);
                    IntStream.of(listed).forEach(free::set);
                }
            }
        }
    }

    private boolean takeSchemaRow(List<byte[]> columns) {
        if (columns.size() != 5) {
            return false;
        }
        String sqlName = new String(columns.get(1), UTF_8);
        rootsBySqlName.put(sqlName, new BigInteger(1, columns.get(3)).intValue());
        return new String(columns.get(4), UTF_8).equals(SqliteFile.definitionOf(sqlName));
    }

    private void copyTree(String sqlName, int root) throws SQLException, IOException {
        Optional<String> old = AddChecksums.oldTable(sqlName);
        Optional<String> named = SqliteFile.tableOf(sqlName, SqliteFile.PREFIX).or(() -> old);
        if (named.isEmpty()) {
            return;
        }
        String table = named.get();
        learn(table);
        boolean whole = walk(root, false, 0, columns -> {
            if (columns.size() != 2) {
                return false;
            }
            if (old.isPresent()) {
                keep(table, columns.get(0), columns.get(1));
                return true;
            }
            boolean intact = RowChecksum.isIntact(table, columns.get(0), columns.get(1));
            if (intact) {
                keep(table, columns.get(0), RowChecksum.strip(columns.get(1)));
            }
            return intact;
        });
        (whole ? wholeTables : damagedTables).add(table);
    }

    /** Returns whether all of the tree could be read. */
    private boolean walk(int number, boolean ofSchema, int depth, RowTaker taker) throws SQLException, IOException {
        Optional<TreePage> found = TreePage.read(from, number, ofSchema);
        if (found.isEmpty() || reached.get(number) || depth > MAX_DEPTH) {
            return false;
        }
        TreePage page = found.get();
        reached.set(number);
        boolean whole = true;
        boolean hasOwnRow = false;
        for (int cell = 0; cell <= page.cells(); cell++) {
            if (page.isBranch()) {
                whole &= walk(page.child(cell), ofSchema, depth + 1, taker);
            }
            if (cell < page.cells() && page.hasRows()) {
                boolean intact = taker.take(page.columns(cell));
                hasOwnRow |= intact;
                whole &= intact;
            }
        }
        if (!hasOwnRow && !ofSchema) {
            foreign.set(number);
        }
        return whole;
    }

    private void searchUnreached(RowTaker taker) throws SQLException, IOException {
        for (int number = 2; from.has(number); number++) {
            Optional<TreePage> page =
                    reached.get(number) || free.get(number) ? Optional.empty() : TreePage.read(from, number, false);
            for (int cell = 0; page.isPresent() && cell < page.get().cells(); cell++) {
                boolean _ = taker.take(page.get().columns(cell));
            }
        }
    }

    private Optional<String> tableOf(List<byte[]> columns) {
        OptionalInt tag = columns.size() == 2 ? RowChecksum.tagIn(columns.get(0), columns.get(1)) : OptionalInt.empty();
        return tag.isPresent() ? Optional.ofNullable(tablesByTag.get(tag.getAsInt())) : Optional.empty();
    }

    private void learn(String table) {
        tablesByTag.put(RowChecksum.tagOf(table), table);
    }

    private boolean takeName(List<byte[]> columns) {
        boolean isName = tableOf(columns).filter(SqliteFile.NAMES::equals).isPresent();
        if (isName) {
            learn(new String(columns.getFirst(), UTF_8));
        }
        return isName;
    }

    /**
     * Copies a row that no table's tree leads to. If the list of free pages is incomplete, the row may have been deleted earlier, so it is
     * then copied only into a table that is damaged.
     */
    private boolean adopt(List<byte[]> columns, boolean knowsFreePages) throws SQLException {
        Optional<String> table = tableOf(columns).filter(it -> knowsFreePages || !wholeTables.contains(it));
        if (table.isPresent() && to.get(table.get(), columns.get(0)).isEmpty()) {
            keep(table.get(), columns.get(0), RowChecksum.strip(columns.get(1)));
        }
        return table.isPresent();
    }

    private void keep(String table, byte[] key, byte[] value) throws SQLException {
        waiting.add(Write.put(table, key, value));
        waitingBytes += value.length;
        rows++;
        if (waiting.size() == BATCH_ROWS || waitingBytes >= BATCH_BYTES) {
            flush();
        }
    }

    private void flush() throws SQLException {
        if (!waiting.isEmpty()) {
            to.write(waiting);
            waiting.clear();
            waitingBytes = 0;
        }
    }
}
