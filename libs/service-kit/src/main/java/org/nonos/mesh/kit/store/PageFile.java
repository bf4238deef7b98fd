package org.nonos.mesh.kit.store;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the pages of a database without SQLite, which refuses a file that is cut or has a bad header. The transactions in the write-ahead
 * log count up to its first bad frame. The layouts are those of SQLite's "Database File Format".
 *
 * <p>No connection of this process may have the file open, because closing any handle of a file releases the process's locks on it.
 */
final class PageFile implements Closeable {

    /** This is SQLite's default, which the stores have never changed. */
    static final int PAGE_BYTES = 4_096;

    static final int HEADER_BYTES = 100;

    private static final int LOG_HEADER_BYTES = 32;
    private static final int FRAME_HEADER_BYTES = 24;

    private final RandomAccessFile database;
    private @Nullable RandomAccessFile log;

    /** Maps a page's number to the position of its newest content in the log. */
    private final Map<Integer, Long> logged = new HashMap<>();

    private int pages;

    private PageFile(RandomAccessFile database) {
        this.database = database;
    }

    static PageFile open(Path file) throws IOException {
        PageFile opened = new PageFile(new RandomAccessFile(file.toFile(), "r"));
        try {
            opened.pages = (int) Math.ceilDiv(opened.database.length(), PAGE_BYTES);
            Path log = file.resolveSibling(file.getFileName() + "-wal");
            if (Files.exists(log)) {
                opened.readLog(new RandomAccessFile(log.toFile(), "r"));
            }
            return opened;
        } catch (IOException e) {
            opened.close();
            throw e;
        }
    }

    /**
     * Returns whether the file does not exist, or has a first page with the header fields that are the same in all stores. SQLite takes other values
     * for a read-only file or a newer format, and does not call them damage.
     */
    static boolean hasSoundHeader(Path file) {
        long length = file.toFile().length();
        if (length < PAGE_BYTES) {
            return Files.notExists(file);
        }
        try (InputStream in = Files.newInputStream(file)) {
            ByteBuffer header = ByteBuffer.wrap(in.readNBytes(HEADER_BYTES));
            return header.getShort(16) == PAGE_BYTES
                    && (header.getShort(18) == 0x0101 || header.getShort(18) == 0x0202)
                    && header.getInt(20) == 0x00402020
                    && Integer.compareUnsigned(header.getInt(44), 4) <= 0
                    && header.getInt(52) == 0
                    && Integer.compareUnsigned(header.getInt(56), 1) <= 0
                    && header.getInt(64) == 0;
        } catch (IOException _) {
            // SQLite meets the same error, and the operator is told of it then.
            return true;
        }
    }

    /** Pages are numbered from 1 to this number. */
    int pages() {
        return pages;
    }

    boolean has(int number) {
        return number >= 1 && number <= pages;
    }

    /** Returns the page with this number. If the file was truncated, the missing bytes are returned as zeros. */
    ByteBuffer page(int number) throws IOException {
        Long position = logged.get(number);
        return position != null && log != null
                ? read(log, position, PAGE_BYTES)
                : read(database, (number - 1L) * PAGE_BYTES, PAGE_BYTES);
    }

    private static ByteBuffer read(RandomAccessFile from, long position, int length) throws IOException {
        byte[] bytes = new byte[length];
        from.seek(position);
        from.readFully(bytes, 0, Math.clamp(from.length() - position, 0, length));
        return ByteBuffer.wrap(bytes);
    }

    private void readLog(RandomAccessFile opened) throws IOException {
        log = opened;
        ByteBuffer header = read(opened, 0, LOG_HEADER_BYTES);
        LogChecksum sum = new LogChecksum((header.getInt(0) & 1) == 1 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
        sum.add(header, 0, 24);
        if (!sum.isAt(header, 24)) {
            return;
        }
        Map<Integer, Long> uncommitted = new HashMap<>();
        int frameBytes = FRAME_HEADER_BYTES + PAGE_BYTES;
        for (long at = LOG_HEADER_BYTES; at + frameBytes <= opened.length(); at += frameBytes) {
            ByteBuffer frame = read(opened, at, frameBytes);
            sum.add(frame, 0, 8);
            sum.add(frame, FRAME_HEADER_BYTES, frameBytes);
            // A frame with other salts is left over from before the log was last begun anew.
            if (!sum.isAt(frame, 16) || frame.getLong(8) != header.getLong(16)) {
                return;
            }
            uncommitted.put(frame.getInt(0), at + FRAME_HEADER_BYTES);
            int pagesAfterCommit = frame.getInt(4);
            if (pagesAfterCommit > 0) {
                pages = pagesAfterCommit;
                logged.putAll(uncommitted);
                uncommitted.clear();
            }
        }
    }

    /** Sums up the log from its header on. */
    private static final class LogChecksum {
        private final ByteOrder order;
        private int first;
        private int second;

        LogChecksum(ByteOrder order) {
            this.order = order;
        }

        void add(ByteBuffer bytes, int from, int to) {
            ByteBuffer words = bytes.duplicate().order(order);
            for (int at = from; at < to; at += 2 * Integer.BYTES) {
                first += words.getInt(at) + second;
                second += words.getInt(at + Integer.BYTES) + first;
            }
        }

        boolean isAt(ByteBuffer bytes, int at) {
            return bytes.getInt(at) == first && bytes.getInt(at + Integer.BYTES) == second;
        }
    }

    @Override
    public void close() throws IOException {
        try (database) {
            if (log != null) {
                log.close();
            }
        }
    }
}
