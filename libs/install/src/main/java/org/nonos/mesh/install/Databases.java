package org.nonos.mesh.install;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.zone.selection.SqliteSignatures;

/**
 * Knows which files form one SQLite database. SQLite can recover from any state that these files had at one moment, as after a crash,
 * but a database beside a journal from another moment is corrupt.
 */
public final class Databases {
    public static final List<String> JOURNAL_SUFFIXES = List.of("-wal", "-journal");

    private Databases() {}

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
