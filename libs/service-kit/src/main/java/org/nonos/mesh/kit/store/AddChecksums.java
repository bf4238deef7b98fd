package org.nonos.mesh.kit.store;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.core.Write;

/**
 * Converts the tables of formats up to 19, whose rows have no checksum. It runs whenever a store is opened, and so before the steps of the
 * store's layer, which read through the store. Rows move in small transactions, so a kill loses none, and the file hardly grows.
 */
final class AddChecksums {

    private static final String OLD_PREFIX = "t_";
    private static final int BATCH_ROWS = 4_096;
    private static final int BATCH_BYTES = 2 << 20;

    private AddChecksums() {}

    /** Returns the table that has this name in SQLite, if it is of the old form. */
    static Optional<String> oldTable(String sqlName) {
        return SqliteFile.tableOf(sqlName, OLD_PREFIX);
    }

    static void apply(SqliteFile sqlite) throws SQLException {
        for (String sqlName : sqlite.schema().keySet()) {
            Optional<String> table = oldTable(sqlName);
            if (table.isPresent()) {
                move(sqlite, sqlName, table.get());
            }
        }
    }

    private static void move(SqliteFile sqlite, String sqlName, String table) throws SQLException {
        sqlite.syncCommits(false);
        for (List<Write> rows = firstRows(sqlite, sqlName, table);
                !rows.isEmpty();
                rows = firstRows(sqlite, sqlName, table)) {
            int count = rows.size();
            sqlite.write(rows, () -> {
                int deleted = sqlite.prepared(
                        "DELETE FROM " + sqlName + " WHERE k IN (SELECT k FROM " + sqlName + " ORDER BY k LIMIT ?)",
                        delete -> {
                            delete.setInt(1, count);
                            return delete.executeUpdate();
                        });
                // A search misses a key that is out of order, and the same rows would then be moved for ever.
                if (deleted != count) {
                    throw SqliteFile.damaged(table);
                }
            });
        }
        sqlite.syncCommits(true);
        sqlite.execute("DROP TABLE " + sqlName);
    }

    private static List<Write> firstRows(SqliteFile sqlite, String sqlName, String table) throws SQLException {
        return sqlite.prepared("SELECT k, v FROM " + sqlName + " ORDER BY k", query -> read(query, table));
    }

    private static List<Write> read(PreparedStatement query, String table) throws SQLException {
        List<Write> found = new ArrayList<>();
        try (ResultSet rows = query.executeQuery()) {
            for (long bytes = 0; found.size() < BATCH_ROWS && bytes < BATCH_BYTES && rows.next(); ) {
                byte[] key = rows.getBytes(1);
                byte[] value = rows.getBytes(2);
                if (key == null || value == null) {
                    throw SqliteFile.damaged(table);
                }
                found.add(Write.put(table, key, value));
                bytes += value.length;
            }
        }
        return found;
    }
}
