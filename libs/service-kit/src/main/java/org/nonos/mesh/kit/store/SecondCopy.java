package org.nonos.mesh.kit.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Write;

/**
 * Keeps some of a store's tables in a second file too, because no peer could supply them. Only {@link Mending} reads that file. While the
 * store is sound it has the last word, and a copy that differs from it or is damaged is made anew.
 */
final class SecondCopy {

    private static final int BATCH_ROWS = 4_096;

    /** The log would otherwise grow to 4 MB, which is far more than these tables usually hold. */
    private static final int LOG_PAGES = 64;

    private final Path file;
    private final SortedSet<String> tables;
    private @Nullable SqliteFile opened;

    SecondCopy(Path file, Set<String> tables) {
        this.file = file;
        this.tables = new TreeSet<>(tables);
    }

    boolean exists() {
        return Files.exists(file);
    }

    /** Adds the copy's rows to a mended file, and returns the tables of which the copy was whole. */
    Set<String> restoreInto(SqliteFile mended) throws SQLException, IOException {
        Set<String> whole = new TreeSet<>();
        if (exists()) {
            Salvage.Result saved = Salvage.copy(file, mended);
            tables.stream()
                    .filter(table ->
                            saved.schemaIsWhole() && !saved.damagedTables().contains(table))
                    .forEach(whole::add);
        }
        return whole;
    }

    /** Makes the copy equal to a store that was just opened. A store without such rows gets no second file yet. */
    void refresh(SqliteFile store) throws SQLException {
        boolean needed = exists();
        for (String table : tables) {
            needed |= !store.page(table, new byte[0], 1).isEmpty();
        }
        try {
            if (needed) {
                current(store);
            }
        } catch (SQLException e) {
            // On a full or read-only disk the store can still be read, and the next write to these tables tries again.
            if (isDamage(e)) {
                throw e;
            }
        }
    }

    /** Takes the writes before the store does, so that a commit that fails here has changed nothing that can be read. */
    void write(SqliteFile store, List<Write> writes, boolean synced) throws SQLException {
        List<Write> copied =
                writes.stream().filter(write -> tables.contains(write.table())).toList();
        if (copied.isEmpty()) {
            return;
        }
        try {
            commit(current(store), copied, synced);
        } catch (SQLException e) {
            if (!isDamage(e)) {
                throw e;
            }
            close();
            commit(current(store), copied, synced);
        }
    }

    private static void commit(SqliteFile copy, List<Write> writes, boolean synced) throws SQLException {
        copy.syncCommits(synced);
        copy.write(writes);
    }

    private boolean isDamage(SQLException e) {
        return StoreTrouble.of(e, file) == StoreTrouble.DAMAGED;
    }

    /** The store's rows are read first, so that a copy is never given up for a store that turns out to be damaged. */
    private SqliteFile current(SqliteFile store) throws SQLException {
        SqliteFile copy = opened;
        if (copy == null) {
            if (!matches(checksumOf(store))) {
                rebuild(store);
            }
            copy = SqliteFile.open(file);
            opened = copy;
            copy.execute("PRAGMA wal_autocheckpoint=" + LOG_PAGES);
        }
        return copy;
    }

    private long checksumOf(SqliteFile sqlite) throws SQLException {
        CRC32C all = new CRC32C();
        for (String table : tables) {
            all.update(table.getBytes(StandardCharsets.US_ASCII));
            sqlite.walk(table, (key, value) -> {
                all.update(key);
                all.update(value);
            });
        }
        return all.getValue();
    }

    private boolean matches(long checksum) throws SQLException {
        if (!PageFile.hasSoundHeader(file)) {
            return false;
        }
        try (SqliteFile copy = SqliteFile.open(file)) {
            copy.checkRows();
            return copy.isSound() && checksumOf(copy) == checksum;
        } catch (SQLException e) {
            if (!isDamage(e)) {
                throw e;
            }
            return false;
        }
    }

    private void rebuild(SqliteFile store) throws SQLException {
        try {
            SqliteFile.delete(file);
        } catch (IOException e) {
            throw new SQLException(file + " cannot be deleted", e);
        }
        try (SqliteFile copy = SqliteFile.open(file)) {
            List<Write> rows = new ArrayList<>();
            for (String table : tables) {
                store.walk(table, (key, value) -> {
                    rows.add(Write.put(table, key, value));
                    if (rows.size() == BATCH_ROWS) {
                        copy.write(rows);
                        rows.clear();
                    }
                });
            }
            copy.write(rows);
        }
    }

    void close() {
        SqliteFile old = opened;
        opened = null;
        if (old != null) {
            old.closeQuietly();
        }
    }
}
