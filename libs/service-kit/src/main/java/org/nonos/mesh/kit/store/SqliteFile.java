package org.nonos.mesh.kit.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.core.Write;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * One connection to a file of (key, value) tables. Begins and ends its transactions itself: on a full disk SQLite has
 * undone a transaction before anybody can ask for it, and the driver's own count of them is wrong from then on.
 *
 * <p>Every row is written with a {@link RowChecksum}, and a read that meets a wrong one fails as if SQLite had found the damage. A damaged
 * key can also lead a search astray. A search that finds no row therefore checks both rows between which it has ended, and a search for a
 * range checks the row before it.
 */
final class SqliteFile implements AutoCloseable {

    private static final Pattern TABLE = Pattern.compile("[a-z][a-z_]{0,30}");

    /** Every row names its table, and matching takes a tenth of a read. The names are constants of the code, so they are few. */
    private static final Set<String> CHECKED_NAMES = ConcurrentHashMap.newKeySet();

    static final String PREFIX = "r_";

    /** The keys of this table repeat the names of all tables, so that {@link Salvage} can do without the schema. */
    static final String NAMES = "store_tables";

    /** One flipped bit turns a key into a text with the same bytes, which sorts elsewhere. */
    private static final String SELECT_ROWS = "SELECT iif(typeof(k) = 'blob', k, NULL), v FROM " + PREFIX;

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
        boolean isNew = Files.notExists(file);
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
            // Otherwise SQLite follows the offsets in a damaged page without checking them.
            opened.execute("PRAGMA cell_size_check=ON");
            opened.readTables();
            return opened;
        } catch (SQLException e) {
            opened.closeQuietly();
            if (isNew) {
                // A full disk leaves an empty file, which the next attempt would take for a damaged one.
                boolean _ = file.toFile().delete();
            }
            throw e;
        }
    }

    /** Opens the file, and converts the tables that an earlier release has left in it. */
    static SqliteFile openConverted(Path file) throws SQLException {
        SqliteFile opened = open(file);
        try {
            AddChecksums.apply(opened);
            return opened;
        } catch (SQLException e) {
            opened.closeQuietly();
            throw e;
        }
    }

    /** Deletes a file that is not open, and first what SQLite keeps beside it. */
    static void delete(Path file) throws IOException {
        for (String suffix : List.of("-wal", "-shm", "-journal", "")) {
            Files.deleteIfExists(file.resolveSibling(file.getFileName() + suffix));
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

    /** Returns the table that has this name in SQLite, if the name has that prefix. */
    static Optional<String> tableOf(String sqlName, String prefix) {
        return Optional.of(sqlName)
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .filter(TABLE.asMatchPredicate());
    }

    static String definitionOf(String sqlName) {
        return "CREATE TABLE " + sqlName + " (k BLOB PRIMARY KEY, v BLOB NOT NULL) WITHOUT ROWID";
    }

    static SQLException damaged(String table) {
        return new SQLiteException("the table " + table + " is damaged", SQLiteErrorCode.SQLITE_CORRUPT);
    }

    /** Maps each name in SQLite's schema to its definition. */
    Map<String, String> schema() throws SQLException {
        Map<String, String> definitions = new TreeMap<>();
        try (Statement query = connection.createStatement();
                ResultSet rows = query.executeQuery("SELECT name, sql FROM sqlite_master")) {
            while (rows.next()) {
                definitions.put(String.valueOf(rows.getString(1)), String.valueOf(rows.getString(2)));
            }
        }
        return definitions;
    }

    private void readTables() throws SQLException {
        for (Map.Entry<String, String> entry : schema().entrySet()) {
            String sqlName = entry.getKey();
            if (sqlName.toLowerCase(Locale.ROOT).startsWith(PREFIX)) {
                tables.add(tableOf(sqlName, PREFIX)
                        .filter(_ -> entry.getValue().equals(definitionOf(sqlName)))
                        .orElseThrow(() -> damaged(sqlName)));
            }
        }
    }

    /** Returns the first value that a pragma answers. */
    String pragma(String name) throws SQLException {
        try (Statement query = connection.createStatement();
                ResultSet rows = query.executeQuery("PRAGMA " + name)) {
            return rows.next() ? String.valueOf(rows.getString(1)) : "";
        }
    }

    /** Whether every page is where it belongs; what stands in the rows is not looked at. */
    boolean isSound() throws SQLException {
        return pragma("quick_check(1)").equals("ok");
    }

    /** Reads every row, and fails at the first damaged one. */
    void checkRows() throws SQLException {
        for (String table : tables) {
            walk(table, (_, _) -> {});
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

    /** Copies the log into the file if the disk allows, so that the next commit writes over the log instead of lengthening it. */
    void reuseLog() throws SQLException {
        try {
            execute("PRAGMA wal_checkpoint(PASSIVE)");
        } catch (SQLiteException e) {
            if (e.getResultCode() != SQLiteErrorCode.SQLITE_FULL) {
                throw e;
            }
        }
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
        write(writes, () -> {});
    }

    /** Makes further changes within a transaction. */
    interface Change {
        void make() throws SQLException;
    }

    void write(List<Write> writes, Change also) throws SQLException {
        Set<String> created = new HashSet<>();
        prepared("BEGIN IMMEDIATE", PreparedStatement::execute);
        boolean done = false;
        try {
            for (Write write : writes) {
                create(write.table(), created);
                apply(write);
            }
            also.make();
            prepared("COMMIT", PreparedStatement::execute);
            done = true;
        } finally {
            if (!done) {
                undo();
            }
        }
        tables.addAll(created);
    }

    private void create(String table, Set<String> created) throws SQLException {
        if (!tables.contains(table) && created.add(table)) {
            execute(definitionOf("IF NOT EXISTS " + PREFIX + table));
            create(NAMES, created);
            apply(Write.put(NAMES, table.getBytes(StandardCharsets.US_ASCII), new byte[0]));
        }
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
                statement.setBytes(2, RowChecksum.append(write.table(), write.key(), value));
            }
            return statement.executeUpdate();
        });
    }

    interface Use<T> {
        T of(PreparedStatement statement) throws SQLException;
    }

    /** Preparing costs more than a row does, so statements are kept; the driver cannot use one again that has failed. */
    <T> T prepared(String sql, Use<T> use) throws SQLException {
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
        List<Store.Entry> next = search(table, " WHERE k >= ? ORDER BY k LIMIT ?", key, 1);
        if (!next.isEmpty() && Arrays.equals(next.getFirst().key(), key)) {
            return Optional.of(next.getFirst().value());
        }
        search(table, " WHERE k < ? ORDER BY k DESC LIMIT ?", key, 1);
        return Optional.empty();
    }

    List<Store.Entry> page(String table, byte[] afterKey, int limit) throws SQLException {
        search(table, " WHERE k <= ? ORDER BY k DESC LIMIT ?", afterKey, 1);
        return search(table, " WHERE k > ? ORDER BY k LIMIT ?", afterKey, limit);
    }

    private List<Store.Entry> search(String table, String condition, byte[] key, int limit) throws SQLException {
        List<Store.Entry> entries = new ArrayList<>();
        if (!tables.contains(table)) {
            return entries;
        }
        return prepared(SELECT_ROWS + table + condition, query -> {
            query.setBytes(1, key);
            query.setInt(2, limit);
            try (ResultSet rows = query.executeQuery()) {
                read(table, rows, (found, value) -> entries.add(new Store.Entry(found, value)));
            }
            return entries;
        });
    }

    /** Takes one row after the other. */
    interface Visitor {
        void visit(byte[] key, byte[] value) throws SQLException;
    }

    /** Shows all rows of a table in the order of their keys. */
    void walk(String table, Visitor visitor) throws SQLException {
        if (tables.contains(table)) {
            try (Statement query = connection.createStatement();
                    ResultSet rows = query.executeQuery(SELECT_ROWS + table + " ORDER BY k")) {
                read(table, rows, visitor);
            }
        }
    }

    /** Intact rows that do not ascend were reached through a damaged pointer. */
    private static void read(String table, ResultSet rows, Visitor visitor) throws SQLException {
        byte[] previous = null;
        while (rows.next()) {
            byte[] key = rows.getBytes(1);
            byte[] stored = rows.getBytes(2);
            if (key == null
                    || stored == null
                    || !RowChecksum.isIntact(table, key, stored)
                    || (previous != null && Arrays.compareUnsigned(previous, key) >= 0)) {
                throw damaged(table);
            }
            previous = key.clone();
            visitor.visit(key, RowChecksum.strip(stored));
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
