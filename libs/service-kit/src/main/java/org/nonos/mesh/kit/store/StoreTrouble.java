package org.nonos.mesh.kit.store;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Locale;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** What a disk does to a node, and what its operator can do about it. */
public enum StoreTrouble {
    FULL(
            "the disk is full",
            "Free some space on it",
            "; the node then continues automatically within seconds, and no stored data is lost."),
    DAMAGED(
            "the file is damaged; restore it from a backup or move it away",
            "Restore the file from a backup or move it away, and check the disk",
            "."),
    READ_ONLY(
            "its folder cannot be written",
            "Make the folder and its files writable for the user that runs the node. If the disk has"
                    + " suddenly become read-only, it is probably failing, so check it",
            "."),
    HELD("another process has locked it", "Stop the other program that has the file open", "."),
    MISSING(
            "the file is no longer there",
            "Put the file back if it was moved",
            ", and the node will continue. To start without the file, restart the node."),
    FAILING(
            "the disk fails to read or write",
            "Check the disk and its cable or network",
            "; the node retries automatically."),
    OTHER("the database reported an error", "Check the disk", "; the node retries automatically.");

    /** Below this a write that failed for no other given reason failed for want of room. */
    private static final long NO_ROOM_BYTES = 256 * 1024;

    private final String sentence;
    private final String remedy;
    private final String whileRunning;

    StoreTrouble(String sentence, String remedy, String whileRunning) {
        this.sentence = sentence;
        this.remedy = remedy;
        this.whileRunning = whileRunning;
    }

    /** A clause, to stand behind what could not be done. */
    public String sentence() {
        return sentence;
    }

    /** What the operator does about it while the node runs: whole sentences. */
    public String remedy() {
        return remedy + whileRunning;
    }

    /** Says what the caller of a failed request must do. The node resumes its own work, but it repeats no request. */
    public String remedyForRequest() {
        return remedy
                + ". If this has stopped a command or request of yours, repeat it afterwards, because the node does not.";
    }

    /** What the operator does about it when the node could not start: whole sentences. */
    String remedyAtStart() {
        return remedy + ". Then start again.";
    }

    /** By what the system says; {@link #FAILING} when that says nothing. */
    public static StoreTrouble of(IOException e) {
        String text = String.valueOf(e instanceof FileSystemException file ? file.getReason() : e.getMessage())
                .toLowerCase(Locale.ROOT);
        if (text.contains("no space left") || text.contains("quota") || text.contains("not enough space")) {
            return FULL;
        }
        return e instanceof AccessDeniedException || text.contains("read-only") || text.contains("permission denied")
                ? READ_ONLY
                : FAILING;
    }

    /** @param place a file or folder on the disk in question, which need not exist */
    public static StoreTrouble of(IOException e, Path place) {
        StoreTrouble said = of(e);
        return said == FAILING && DiskRoom.hasLess(place, NO_ROOM_BYTES) ? FULL : said;
    }

    static StoreTrouble of(SQLException e, Path file) {
        if (!(e instanceof SQLiteException sqlite)) {
            return OTHER;
        }
        // The lower byte is the kind of error, what is above it the place where it arose.
        int kind = sqlite.getResultCode().code & 0xff;
        if (kind == SQLiteErrorCode.SQLITE_FULL.code) {
            return FULL;
        }
        if (kind == SQLiteErrorCode.SQLITE_CORRUPT.code
                || kind == SQLiteErrorCode.SQLITE_NOTADB.code
                || sqlite.getResultCode() == SQLiteErrorCode.SQLITE_IOERR_SHORT_READ) {
            return DAMAGED;
        }
        if (kind == SQLiteErrorCode.SQLITE_BUSY.code || kind == SQLiteErrorCode.SQLITE_LOCKED.code) {
            return HELD;
        }
        // Shared memory and journals that find no room are reported as failures of the disk, or of opening.
        if (DiskRoom.hasLess(file, NO_ROOM_BYTES)) {
            return FULL;
        }
        if (kind == SQLiteErrorCode.SQLITE_READONLY.code
                || kind == SQLiteErrorCode.SQLITE_CANTOPEN.code
                || kind == SQLiteErrorCode.SQLITE_PERM.code) {
            return READ_ONLY;
        }
        return kind == SQLiteErrorCode.SQLITE_IOERR.code ? FAILING : OTHER;
    }
}
