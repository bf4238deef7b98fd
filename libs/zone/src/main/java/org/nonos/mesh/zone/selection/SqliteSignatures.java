package org.nonos.mesh.zone.selection;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Recognises the files of an SQLite database by their first bytes, as SQLite's file format defines them. */
public final class SqliteSignatures {
    /** The methods look at no more than this many bytes. */
    public static final int HEAD_BYTES = 40;

    /** A rollback journal begins with these bytes. It also ends with them if it names the journal of a transaction over several databases. */
    public static final long JOURNAL_MAGIC = 0xd9d505f920a163d7L;

    /** The lowest bit of a write-ahead log's first word gives the byte order of its checksums. */
    private static final int WAL_MAGIC = 0x377f0682;

    private static final byte[] DATABASE = "SQLite format 3\0".getBytes(US_ASCII);
    private static final int WRITE_VERSION_OFFSET = 18;
    private static final int FREE_PAGES_OFFSET = 36;
    private static final byte WAL_WRITE_VERSION = 2;

    private SqliteSignatures() {}

    public static boolean isDatabase(byte[] head) {
        return head.length >= DATABASE.length && Arrays.equals(head, 0, DATABASE.length, DATABASE, 0, DATABASE.length);
    }

    /** Returns whether this is a database whose latest changes may lie in a write-ahead log. */
    public static boolean isInWalMode(byte[] head) {
        return isDatabase(head)
                && head.length > WRITE_VERSION_OFFSET
                && head[WRITE_VERSION_OFFSET] == WAL_WRITE_VERSION;
    }

    /** Returns whether this is a database with free pages, which keep the rows that were deleted from them. */
    public static boolean hasFreePages(byte[] head) {
        return isDatabase(head)
                && head.length >= HEAD_BYTES
                && ByteBuffer.wrap(head).getInt(FREE_PAGES_OFFSET) != 0;
    }

    /** Returns whether this is a write-ahead log or an active rollback journal. Those of an encrypted database look the same. */
    public static boolean isJournal(byte[] head) {
        ByteBuffer words = ByteBuffer.wrap(Arrays.copyOf(head, Long.BYTES));
        return words.getLong(0) == JOURNAL_MAGIC || (words.getInt(0) & ~1) == WAL_MAGIC;
    }
}
