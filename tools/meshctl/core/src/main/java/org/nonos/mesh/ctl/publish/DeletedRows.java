package org.nonos.mesh.ctl.publish;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.ctl.file.SqliteDriver;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteException;

/**
 * Finds and blanks the unused parts of an SQLite database, in which deleted rows stay readable. {@code VACUUM} would drop them too, but it
 * needs the application's own collations, renumbers rows, and moves every page, so that each update would send the whole file.
 * SQLite's page on its file format describes the layout.
 */
final class DeletedRows {
    private static final int HEADER_BYTES = 100;
    private static final int PAGE_SIZE_AT = 16;
    private static final int RESERVED_BYTES_AT = 20;
    private static final int FIRST_TRUNK_AT = 32;

    /** SQLite's extension for checksums reserves this many bytes of each page. */
    private static final int CHECKSUM_BYTES = 8;

    private static final Pattern FULL_TEXT_INDEX =
            Pattern.compile("(?is)CREATE\\s+VIRTUAL\\s.*?\\bUSING\\s+\\W?fts([345])\\b");

    private final FileChannel file;
    private final boolean blanks;
    private final ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
    private final ByteBuffer page;
    private final int usableBytes;
    private long number;
    private boolean found;

    private DeletedRows(FileChannel file, boolean blanks) throws IOException {
        this.file = file;
        this.blanks = blanks;
        file.read(header, 0);
        this.page = ByteBuffer.allocate(header.getChar(PAGE_SIZE_AT) == 1 ? 1 << 16 : header.getChar(PAGE_SIZE_AT));
        this.usableBytes = page.capacity() - Byte.toUnsignedInt(header.get(RESERVED_BYTES_AT));
    }

    /** Returns whether any unused part is not blank, or an index may name deleted rows. The database must have no journal, and is not changed. */
    static boolean existIn(Path database) throws IOException, SQLException {
        try (FileChannel file = FileChannel.open(database)) {
            return !purgesFor(database).isEmpty() || new DeletedRows(file, false).search(database);
        }
    }

    /** Blanks the unused parts of a copy that no program has open. */
    static void blankIn(Path copy) throws IOException, SQLException {
        for (String purge : purgesFor(copy)) {
            try (Connection connection = new SQLiteConfig().createConnection("jdbc:sqlite:" + copy.toUri());
                    Statement statement = connection.createStatement()) {
                statement.executeUpdate(purge);
            } catch (SQLiteException e) {
                throw new SQLException("its full-text index cannot be merged: " + e.getMessage(), e);
            }
        }
        try (FileChannel file = FileChannel.open(copy, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            new DeletedRows(file, true).search(copy);
        }
    }

    private static Connection open(Path database) throws SQLException {
        SqliteDriver.load();
        SQLiteConfig config = new SQLiteConfig();
        config.setReadOnly(true);
        return config.createConnection("jdbc:sqlite:" + database.toUri() + "?immutable=1");
    }

    /** A full-text index keeps the words of deleted rows until its segments are merged, and the samples of {@code ANALYZE} keep their keys. */
    private static List<String> purgesFor(Path database) throws SQLException {
        List<String> purges = new ArrayList<>();
        try (Connection connection = open(database);
                Statement statement = connection.createStatement()) {
            Map<String, String> checks = new LinkedHashMap<>();
            try (ResultSet tables =
                    statement.executeQuery("SELECT name, sql FROM sqlite_schema WHERE type = 'table'")) {
                while (tables.next()) {
                    String name = tables.getString(1).replace("\"", "\"\"");
                    Matcher index = FULL_TEXT_INDEX.matcher(String.valueOf(tables.getString(2)));
                    if (index.lookingAt()) {
                        checks.put(
                                "INSERT INTO \"%1$s\" (\"%1$s\") VALUES ('optimize')".formatted(name),
                                (index.group(1).equals("5")
                                                ? "SELECT count(DISTINCT segid) > 1 FROM \"%s_idx\""
                                                : "SELECT count(*) > 1 FROM \"%s_segdir\"")
                                        .formatted(name));
                    } else if (name.equals("sqlite_stat4")) {
                        checks.put("DELETE FROM sqlite_stat4", "SELECT count(*) > 0 FROM sqlite_stat4");
                    }
                }
            }
            for (Map.Entry<String, String> check : checks.entrySet()) {
                try (ResultSet needed = statement.executeQuery(check.getValue())) {
                    if (needed.getBoolean(1)) {
                        purges.add(check.getKey());
                    }
                }
            }
        }
        return purges;
    }

    private boolean search(Path database) throws IOException, SQLException {
        try (Connection connection = open(database);
                Statement statement = connection.createStatement();
                ResultSet pages = statement.executeQuery("SELECT pageno, pagetype, unused FROM dbstat")) {
            while ((blanks || !found) && pages.next()) {
                read(pages.getLong(1));
                switch (pages.getString(2)) {
                    case "overflow" -> blank(usableBytes - pages.getInt(3), usableBytes);
                    case "internal" -> searchTreePage(12);
                    case "leaf" -> searchTreePage(8);
                    default -> throw new SQLException("its page " + number + " is damaged");
                }
            }
            searchFreePages();
        } catch (IndexOutOfBoundsException | IllegalArgumentException | BufferUnderflowException _) {
            throw new SQLException("its page " + number + " is damaged");
        }
        return found;
    }

    /** The unused parts are the gap between the cells' pointers and the cells, and a chain of free blocks among the cells. */
    private void searchTreePage(int headerBytes) throws IOException, SQLException {
        int start = number == 1 ? HEADER_BYTES : 0;
        int cellsAt = page.getChar(start + 5) == 0 ? 1 << 16 : page.getChar(start + 5);
        blank(start + headerBytes + Character.BYTES * page.getChar(start + 3), cellsAt);
        int previous = 0;
        for (int block = page.getChar(start + 1); block > previous; block = page.getChar(block)) {
            blank(block + 2 * Character.BYTES, block + page.getChar(block + Character.BYTES));
            previous = block;
        }
    }

    /** A chain of trunk pages lists the other free pages. */
    private void searchFreePages() throws IOException, SQLException {
        Set<Long> seen = new HashSet<>(Set.of(0L));
        long trunk = Integer.toUnsignedLong(header.getInt(FIRST_TRUNK_AT));
        while ((blanks || !found) && seen.add(trunk)) {
            read(trunk);
            trunk = Integer.toUnsignedLong(page.getInt(0));
            int[] leaves = new int[Math.clamp(page.getInt(Integer.BYTES), 0, usableBytes / Integer.BYTES)];
            page.position(2 * Integer.BYTES).asIntBuffer().get(leaves);
            blank((2 + leaves.length) * Integer.BYTES, usableBytes);
            for (int leaf : leaves) {
                read(Integer.toUnsignedLong(leaf));
                blank(0, usableBytes);
            }
        }
    }

    private void read(long wanted) throws IOException, SQLException {
        number = wanted;
        if (file.read(page.clear(), (number - 1) * page.capacity()) != page.capacity()) {
            throw new SQLException("its page " + number + " is missing");
        }
    }

    private void blank(int from, int to) throws IOException, SQLException {
        int first = from;
        while (first < to && page.get(first) == 0) {
            first++;
        }
        found |= first < to;
        if (first < to && blanks) {
            if (page.capacity() - usableBytes == CHECKSUM_BYTES) {
                throw new SQLException("its pages have checksums, so run VACUUM on it with PRAGMA secure_delete=ON");
            }
            ByteBuffer zeros = ByteBuffer.allocate(to - first);
            while (zeros.hasRemaining()) {
                file.write(zeros, (number - 1) * page.capacity() + first + zeros.position());
            }
        }
    }
}
