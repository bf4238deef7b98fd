package org.nonos.mesh.kit.store;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Write;

/**
 * Notices commits that a damaged write-ahead log has lost. SQLite drops a log from its first bad frame on, and reports nothing. Each synced
 * commit therefore raises a count in the database, and then notes it in a small file. That note is never synced, so a power cut can leave
 * it behind the database, but only a loss leaves it ahead.
 */
final class CommitCount {

    static final String TABLE = "store_commits";
    private static final byte[] KEY = {0};
    private static final int NOTE_BYTES = Long.BYTES + Integer.BYTES;

    private final Path note;
    private @Nullable RandomAccessFile opened;
    private long count;

    CommitCount(Path note) {
        this.note = note;
    }

    boolean isAheadOf(SqliteFile sqlite) throws SQLException {
        return noted() > storedIn(sqlite);
    }

    /** Gives a mended file the noted count, so that the same loss is not found again. */
    void catchUp(SqliteFile mended) throws SQLException {
        mended.write(List.of(Write.put(TABLE, KEY, encode(Math.max(noted(), storedIn(mended))))));
    }

    void resume(SqliteFile sqlite) throws SQLException {
        count = storedIn(sqlite);
    }

    /** Commits the writes together with the next count. The file must be set to sync its commits. */
    void commit(SqliteFile sqlite, List<Write> writes) throws SQLException {
        byte[] next = encode(count + 1);
        List<Write> counted = new ArrayList<>(writes);
        counted.add(Write.put(TABLE, KEY, next));
        sqlite.write(counted);
        count++;
        try {
            if (opened == null) {
                opened = new RandomAccessFile(note.toFile(), "rw");
            }
            opened.seek(0);
            opened.write(RowChecksum.append(TABLE, KEY, next));
        } catch (IOException _) {
            // The commit is durable all the same, and the next one tries again.
            close();
        }
    }

    private static byte[] encode(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    private static long storedIn(SqliteFile sqlite) throws SQLException {
        return sqlite.get(TABLE, KEY)
                .map(value -> ByteBuffer.wrap(value).getLong())
                .orElse(0L);
    }

    /** A note that is missing or damaged counts as 0. */
    private long noted() {
        try (RandomAccessFile in = new RandomAccessFile(note.toFile(), "r")) {
            byte[] bytes = new byte[NOTE_BYTES];
            in.readFully(bytes);
            return RowChecksum.isIntact(TABLE, KEY, bytes)
                    ? ByteBuffer.wrap(bytes).getLong()
                    : 0;
        } catch (IOException _) {
            return 0;
        }
    }

    void close() {
        RandomAccessFile old = opened;
        opened = null;
        try {
            if (old != null) {
                old.close();
            }
        } catch (IOException _) {
            // A note that is behind the database does no harm.
        }
    }

    /** Deletes the note once there is no log any more, so that the operator can replace the database of a stopped node. */
    void delete() {
        try {
            Files.deleteIfExists(note);
        } catch (IOException _) {
            // The note still fits the database.
        }
    }
}
