package org.nonos.mesh.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.process.OpenFiles;
import org.nonos.mesh.zone.selection.SqliteSignatures;

/**
 * Knows which files form one SQLite database. SQLite can recover from any state that these files had at one moment, as after a crash,
 * but a database beside a journal from another moment is corrupt.
 */
public final class Databases {
    public static final List<String> JOURNAL_SUFFIXES = List.of("-wal", "-journal");

    /** The index of a write-ahead log holds no data. */
    static final String INDEX_SUFFIX = "-shm";

    /** SQLite's smallest page has this size, and the size of each database is a multiple of it. A lock file is smaller. */
    static final int SMALLEST_BYTES = 512;

    private Databases() {}

    /** Returns the names of all files of a database in the order in which they must be moved, so that a crash never parts it from a journal. */
    static List<String> inMovingOrder(String database) {
        return Stream.concat(Stream.of(database + INDEX_SUFFIX), members(database).reversed().stream())
                .toList();
    }

    /** Returns the database in this folder to which a journal or an index belongs. */
    static Optional<String> ownerOf(Path root, String name) {
        return Optional.of(mainFile(name.replaceFirst(INDEX_SUFFIX + "$", "-wal")))
                .filter(it -> !it.equals(name) && isManaged(root.resolve(it)));
    }

    /** Returns whether SQLite manages the file. An encrypted database has no signature, but it has a log and an index while it is open. */
    static boolean isManaged(Path file) {
        return isDatabase(file)
                || (Files.isRegularFile(file)
                        && Files.exists(Path.of(file + "-wal"))
                        && Files.exists(Path.of(file + INDEX_SUFFIX)));
    }

    /**
     * Moves a file or folder together with any journals that lie beside it.
     *
     * @throws InstallFailure if it is a database that a program has open
     */
    static void move(Path from, Path to) throws IOException {
        requireClosed(from);
        for (String suffix : inMovingOrder("")) {
            if (Files.exists(Path.of(from + suffix), NOFOLLOW_LINKS)) {
                DurableFiles.commit(Path.of(from + suffix), Path.of(to + suffix));
            }
        }
    }

    static void requireClosed(Path file) throws IOException {
        if (isManaged(file) && OpenFiles.isOpen(file)) {
            throw new InstallFailure("the database " + file
                    + " must move once, and could lose rows because a program has it open; stop the application, give this"
                    + " command again, and then start the application");
        }
    }

    /** Returns the database's name if this is the name of a journal, and otherwise the name itself. */
    public static String mainFile(String name) {
        for (String suffix : JOURNAL_SUFFIXES) {
            if (name.endsWith(suffix) && !("/" + name).endsWith("/" + suffix)) {
                return name.substring(0, name.length() - suffix.length());
            }
        }
        return name;
    }

    /** Returns the names that the journals of this database would have. */
    public static List<String> journals(String database) {
        return JOURNAL_SUFFIXES.stream().map(database::concat).toList();
    }

    /** Returns the database's name, followed by those of its journals. */
    public static List<String> members(String database) {
        return Stream.concat(Stream.of(database), journals(database).stream()).toList();
    }

    public static boolean isDatabase(Path file) {
        return SqliteSignatures.isDatabase(head(file));
    }

    /** Returns whether a journal may hold changes. SQLite ends a journal by deleting it, emptying it or zeroing its header. */
    public static boolean isActiveJournal(Path file) {
        byte[] head = head(file);
        return head.length > 0 && head[0] != 0;
    }

    /** Returns the bytes that {@link SqliteSignatures} needs, or none if the file cannot be read. */
    public static byte[] head(Path file) {
        try (InputStream in = Files.isRegularFile(file) ? Files.newInputStream(file) : InputStream.nullInputStream()) {
            return in.readNBytes(SqliteSignatures.HEAD_BYTES);
        } catch (IOException unreadable) {
            return new byte[0];
        }
    }
}
