package org.nonos.mesh.ctl.publish;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.install.Databases;
import org.nonos.mesh.platform.file.FileLocks;
import org.nonos.mesh.zone.selection.SqliteSignatures;

/** Refuses the databases in use that this command can recognise but cannot copy. */
final class OtherDatabases {
    private static final int DUCKDB_MAGIC = 0x4455434b;
    private static final int DUCKDB_MAGIC_OFFSET = 8;

    private OtherDatabases() {}

    /** Checks a file that has no SQLite header. An encrypted SQLite database still has journals with the usual ones. */
    static void requireClosedFile(Path file) {
        if (SqliteCopy.activeJournals(file).stream().map(Databases::head).anyMatch(SqliteSignatures::isJournal)) {
            throw inUse(file, "an encrypted SQLite database");
        }
        if (hasContent(Path.of(file + ".wal"))
                && (longAt(file, DUCKDB_MAGIC_OFFSET) >>> Integer.SIZE) == DUCKDB_MAGIC) {
            throw inUse(file, "a DuckDB database");
        }
    }

    /** Checks a folder by the files with which database servers claim it. */
    static void requireClosedFolder(Path folder, List<Path> entries) {
        for (Path entry : entries) {
            Optional<String> kind = switch (FolderSelection.nameOf(entry)) {
                case "postmaster.pid" ->
                    Optional.of("PostgreSQL").filter(_ -> Files.exists(folder.resolve("PG_VERSION")));
                case "mongod.lock" -> Optional.of("MongoDB").filter(_ -> hasContent(entry));
                case "ibdata1" -> Optional.of("MySQL or MariaDB").filter(_ -> isLocked(entry));
                case "LOCK" ->
                    Optional.of("LevelDB or RocksDB")
                            .filter(_ -> Files.exists(folder.resolve("CURRENT")) && isLocked(entry));
                default -> Optional.empty();
            };
            if (kind.isPresent()) {
                throw inUse(folder, "a " + kind.get() + " database");
            }
        }
    }

    private static CtlFailure inUse(Path path, String kind) {
        return new CtlFailure(
                ExitCode.FAILED,
                PeerText.plain(path.toString()) + " is " + kind
                        + " that is in use or was not closed, so a copy could lack changes;"
                        + " stop its program in the usual way, use a dump, or leave it out");
    }

    private static boolean hasContent(Path file) {
        try {
            return Files.isRegularFile(file) && Files.size(file) > 0;
        } catch (IOException gone) {
            return false;
        }
    }

    private static boolean isLocked(Path file) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(file)) {
            return FileLocks.tryLockByte(channel, 0, true) == null;
        } catch (IOException _) {
            // The file system has no locks, or the file cannot be read, which its copy will report.
            return false;
        }
    }

    /** Returns 0 for a file that is too short or cannot be read. */
    private static long longAt(Path file, int offset) {
        try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
            in.skipNBytes(offset);
            return in.readLong();
        } catch (IOException _) {
            return 0;
        }
    }
}
