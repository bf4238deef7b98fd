package org.nonos.mesh.kit.store;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.core.Write;

/**
 * One connection to a file of (key, value) tables. Begins and ends its transactions itself: on a full disk SQLite has
 * undone a transaction before anybody can ask for it, and the driver's own count of them is wrong from then on.
 */
final class SqliteFile implements AutoCloseable {

    private static final Pattern TABLE = Pattern.compile("[a-z][a-z_]{0,30}");

    /** Every row names its table, and matching takes a tenth of a read. The names are constants of the code, so they are few. */
    private static final Set<String> CHECKED_NAMES = ConcurrentHashMap.newKeySet();

    private static final String PREFIX = "t_";

    /** After a large transaction the log is cut back to this. */
    private static final int LOG_BYTES = 8 * 1024 * 1024;

    private final Connection connection;
    private final Set<String> tables = new HashSet<>();
    private final Map<String, PreparedStatement> statements = new HashMap<>();
    private boolean syncs = true;

    private SqliteFile(Connection connection) {
        this.connection = connection;
    }

    static SqliteFile open(Path file) throws SQLException {
        SqliteLibrary.load();
        Properties driver = new Properties();
        // Otherwise a query follows each insertion.
        driver.setProperty("jdbc.get_generated_keys", "false");
        SqliteFile opened = new SqliteFile(DriverManager.getConnection("jdbc:sqlite:" + file, driver));
        try {
            opened.execute("PRAGMA busy_timeout=2000");
            opened.execute("PRAGMA journal_mode=WAL");
            opened.execute("PRAGMA synchronous=FULL");
            // On macOS a plain fsync leaves the data in the drive's cache.
            opened.execute("PRAGMA fullfsync=ON");
            opened.execute("PRAGMA journal_size_limit=" + LOG_BYTES);
            opened.readTables();
            return opened;
        } catch (SQLException e) {
            opened.closeQuietly();
            throw e;
        }
    }

    static void requireName(String table) {
        if (!CHECKED_NAMES.contains(table)) {
            if (!TABLE.matcher(table).matches()) {
                throw new IllegalArgumentException("table name " + table);
            }
            CHECKED_NAMES.add(table);
        }
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private void readTables() throws SQLException {
        try (Statement query = connection.createStatement();
                ResultSet rows = query.executeQuery("SELECT name FROM sqlite_master WHERE type = 'table'")) {
            while (rows.next()) {
                String name = String.valueOf(rows.getString(1));
                if (name.startsWith(PREFIX)) {
                    tables.add(name.substring(PREFIX.length()));
                }
            }
        }
    }

    Set<String> tables() {
        return Set.copyOf(tables);
    }

    /** Whether every page is where it belongs; what stands in the rows is not looked at. */
    boolean isSound() throws SQLException {
        try (Statement query = connection.createStatement();
                ResultSet rows = query.executeQuery("PRAGMA quick_check(1)")) {
            return rows.next() && "ok".equals(rows.getString(1));
        }
    }

    long usedBytes() throws SQLException {
        String sql =
                "SELECT (page_count - freelist_count) * page_size FROM pragma_page_count, pragma_freelist_count, pragma_page_size";
        return prepared(sql, query -> {
            try (ResultSet rows = query.executeQuery()) {
                return rows.next() ? rows.getLong(1) : 0;
            }
        });
    }

    /** Afterwards nothing of it is in a log beside it: the file can be moved once it is closed. */
    void intoOneFile() throws SQLException {
        execute("PRAGMA journal_mode=DELETE");
    }

    /** In a write-ahead log, a commit that is not synced can be lost but cannot damage the file, and the next synced one covers it. */
    void syncCommits(boolean wanted) throws SQLException {
        if (wanted != syncs) {
            execute("PRAGMA synchronous=" + (wanted ? "FULL" : "NORMAL"));
            syncs = wanted;
        }
    }

    /** All of it or nothing. */
    void write(List<Write> writes) throws SQLException {
        Set<String> created = new HashSet<>();
        prepared("BEGIN IMMEDIATE", PreparedStatement::execute);
        boolean done = false;
        try {
            for (Write write : writes) {
                if (!tables.contains(write.table()) && created.add(write.table())) {
                    execute("CREATE TABLE IF NOT EXISTS " + PREFIX + write.table()
                            + " (k BLOB PRIMARY KEY, v BLOB NOT NULL) WITHOUT ROWID");
                }
                apply(write);
            }
            prepared("COMMIT", PreparedStatement::execute);
            done = true;
        } finally {
            if (!done) {
                undo();
            }
        }
        tables.addAll(created);
    }

    private void apply(Write write) throws SQLException {
        byte[] value = write.value();
        String sql = value == null
                ? "DELETE FROM " + PREFIX + write.table() + " WHERE k = ?"
                : "INSERT INTO " + PREFIX + write.table()
                        + " (k, v) VALUES (?, ?) ON CONFLICT (k) DO UPDATE SET v = excluded.v";
        prepared(sql, statement -> {
            statement.setBytes(1, write.key());
            if (value != null) {
                statement.setBytes(2, value);
            }
            return statement.executeUpdate();
        });
    }

    private interface Use<T> {
        T of(PreparedStatement statement) throws SQLException;
    }

    /** Preparing costs more than a row does, so statements are kept; the driver cannot use one again that has failed. */
    private <T> T prepared(String sql, Use<T> use) throws SQLException {
        PreparedStatement kept = statements.remove(sql);
        PreparedStatement statement = kept == null ? connection.prepareStatement(sql) : kept;
        try {
            T result = use.of(statement);
            statements.put(sql, statement);
            return result;
        } catch (SQLException e) {
            try (statement) {
                throw e;
            }
        }
    }

    private void undo() {
        try {
            execute("ROLLBACK");
        } catch (SQLException undoneAlready) {
            // The reason is on its way to the caller; this one would only hide it.
        }
    }

    Optional<byte[]> get(String table, byte[] key) throws SQLException {
        if (!tables.contains(table)) {
            return Optional.empty();
        }
        return prepared("SELECT v FROM " + PREFIX + table + " WHERE k = ?", query -> {
            query.setBytes(1, key);
            try (ResultSet rows = query.executeQuery()) {
                return rows.next() ? Optional.of(rows.getBytes(1)) : Optional.empty();
            }
        });
    }

    List<Store.Entry> page(String table, byte[] afterKey, int limit) throws SQLException {
        List<Store.Entry> entries = new ArrayList<>();
        if (!tables.contains(table)) {
            return entries;
        }
        // The empty key stands before all others, and could be one.
        String sql = "SELECT k, v FROM " + PREFIX + table + " WHERE k > ? ORDER BY k LIMIT ?";
        return prepared(sql, query -> {
            query.setBytes(1, afterKey);
            query.setInt(2, limit);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    entries.add(new Store.Entry(rows.getBytes(1), rows.getBytes(2)));
                }
            }
            return entries;
        });
    }

    /** Takes rows until it wants no more. */
    interface Visitor {
        /** False ends the walk. */
        boolean visit(byte[] key, byte[] value) throws SQLException;
    }

    void walk(String table, boolean backwards, Visitor visitor) throws SQLException {
        String order = backwards ? " ORDER BY k DESC" : " ORDER BY k";
        try (Statement query = connection.createStatement();
                ResultSet rows = query.executeQuery("SELECT k, v FROM " + PREFIX + table + order)) {
            boolean more = true;
            while (more && rows.next()) {
                byte[] key = rows.getBytes(1);
                byte[] value = rows.getBytes(2);
                more = key == null || value == null || visitor.visit(key, value);
            }
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }

    void closeQuietly() {
        try {
            connection.close();
        } catch (SQLException e) {
            // What was committed is in the file or in its log, and is read from there when it is opened again.
        }
    }
}
