package org.nonos.mesh.ctl.publish;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.file.SqliteDriver;
import org.nonos.mesh.install.Databases;
import org.nonos.mesh.zone.selection.SqliteSignatures;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * Copies an SQLite database with its committed changes into one file that needs no journal.
 *
 * <p>If the files stand still, they are copied as they are, and SQLite recovers that copy as after a crash. This takes no lock and leaves
 * no file in the user's folder, and it gives the bytes that the database will have once it is closed. Only a database that is being
 * written is read through SQLite.
 */
final class SqliteCopy {
    /** Without a write-ahead log, a reader makes all writers wait. A larger copy could outlast their timeouts. */
    private static final long MAX_BLOCKING_BYTES = 256L << 20;

    private static final int MAX_ATTEMPTS = 20;
    private static final int BUSY_TIMEOUT_MILLIS = 10_000;
    private static final long COARSE_TIME_MILLIS = 2_000;

    private SqliteCopy() {}

    /**
     * A reader takes a journal for that of a crash if the writer begins a transaction between SQLite's look at the lock and its look at
     * the journal. A read-only connection then fails, so the copy begins again. That also copies the files of a writer that has crashed.
     */
    static void make(Path database, Path target) throws IOException, SQLException {
        for (int attempt = 1; ; attempt++) {
            try {
                copy(database, target);
                return;
            } catch (SQLiteException e) {
                if (e.getResultCode() != SQLiteErrorCode.SQLITE_READONLY_ROLLBACK || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private static void copy(Path database, Path target) throws IOException, SQLException {
        try {
            copyAtRest(database, target);
        } catch (FileChanged | NoSuchFileException _) {
            for (String name : Databases.members(target.toString())) {
                Files.deleteIfExists(Path.of(name));
            }
            copyWhileWritten(database, target);
        }
    }

    /** Returns the journals that may hold changes. */
    static List<Path> activeJournals(Path database) {
        return Databases.journals(FolderSelection.nameOf(database)).stream()
                .map(database::resolveSibling)
                .filter(Databases::isActiveJournal)
                .toList();
    }

    /** If no file has changed between the first look at it and the end of the copy, all had these contents at one moment. */
    private static void copyAtRest(Path database, Path target) throws IOException, SQLException {
        Map<Path, FileVersion> members = new LinkedHashMap<>(Map.of(target, FileVersion.of(database)));
        for (Path journal : activeJournals(database)) {
            members.put(
                    Path.of(target
                            + journal.toString().substring(database.toString().length())),
                    FileVersion.of(journal));
        }
        if (members.values().stream().anyMatch(it -> it.isAmbiguousAt(Instant.now()))) {
            Polling.every(COARSE_TIME_MILLIS).pause();
        }
        requireUnchanged(members.values());
        for (Map.Entry<Path, FileVersion> member : members.entrySet()) {
            try (InputStream in = member.getValue().open()) {
                Files.copy(in, member.getKey());
            }
        }
        requireUnchanged(members.values());
        if (members.size() > 1) {
            recover(target);
        }
    }

    private static void requireUnchanged(Collection<FileVersion> members) throws IOException {
        for (FileVersion member : members) {
            member.requireUnchanged();
        }
    }

    /** The first read rolls an unfinished transaction back, and closing moves the log into the database. */
    private static void recover(Path copy) throws IOException, SQLException {
        if (namesOtherFile(Path.of(copy + "-journal"))) {
            throw new SQLException("it has an unfinished transaction that includes other databases");
        }
        try (Connection connection = connect(copy, new SQLiteConfig())) {
            read(connection);
        }
        if (!activeJournals(copy).isEmpty()) {
            throw new SQLException("its journal could not be applied");
        }
    }

    /** SQLite would look for that file, and might delete it. */
    private static boolean namesOtherFile(Path journal) throws IOException {
        if (!Files.exists(journal) || Files.size(journal) < Long.BYTES) {
            return false;
        }
        try (DataInputStream in = new DataInputStream(Files.newInputStream(journal))) {
            in.skipNBytes(Files.size(journal) - Long.BYTES);
            return in.readLong() == SqliteSignatures.JOURNAL_MAGIC;
        }
    }

    private static void copyWhileWritten(Path database, Path target) throws IOException, SQLException {
        requireHarmlessReader(database, target);
        SQLiteConfig config = new SQLiteConfig();
        config.setReadOnly(true);
        config.setBusyTimeout(BUSY_TIMEOUT_MILLIS);
        try (Connection connection = connect(database, config)) {
            // The transaction fixes the moment. Without it, each write would start the copy again.
            connection.setAutoCommit(false);
            read(connection);
            int result =
                    connection.unwrap(SQLiteConnection.class).getDatabase().backup("main", target.toString(), null);
            if (result != SQLiteErrorCode.SQLITE_OK.code) {
                throw new SQLException(SQLiteErrorCode.getErrorCode(result).message);
            }
        }
    }

    private static void requireHarmlessReader(Path database, Path target) throws IOException, SQLException {
        if (!SqliteSignatures.isInWalMode(Databases.head(database))) {
            if (Files.size(database) > MAX_BLOCKING_BYTES) {
                throw new SQLException(
                        "a program is writing to it, and would have to wait too long, since the database is not in WAL mode");
            }
        } else if (!Files.exists(Path.of(database + "-shm"))
                && !Files.getOwner(database).equals(Files.getOwner(Objects.requireNonNull(target.getParent())))) {
            // SQLite would create that file, and the database's owner could not write to it.
            throw new SQLException("another user's program is writing to it");
        }
    }

    private static Connection connect(Path file, SQLiteConfig config) throws SQLException {
        SqliteDriver.load();
        return config.createConnection("jdbc:sqlite:" + file.toUri());
    }

    private static void read(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("PRAGMA schema_version");
        }
    }
}
