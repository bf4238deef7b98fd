package org.nonos.mesh.apps.sharing.zone.archive;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;

/** Refuses the SQLite databases that a browser cannot upload whole. The signatures are those of SQLite's file format. */
final class UploadedDatabases {
    private static final byte[] DATABASE = "SQLite format 3\0".getBytes(US_ASCII);
    private static final int WRITE_VERSION_OFFSET = 18;
    private static final byte WAL_MODE = 2;

    /** A write-ahead log begins with one of the first two, and an active rollback journal with the third. */
    private static final List<byte[]> JOURNALS = List.of(
            HexFormat.of().parseHex("377f0682"),
            HexFormat.of().parseHex("377f0683"),
            HexFormat.of().parseHex("d9d505f920a163d7"));

    private UploadedDatabases() {}

    /**
     * @param head holds the file's first bytes
     * @param alone whether the file was chosen without its folder, so that its journal would not be seen
     */
    static void requireWhole(String path, byte[] head, boolean alone) {
        if (path.matches("(?s).+-(wal|journal)") && JOURNALS.stream().anyMatch(it -> beginsWith(head, it))) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BAD_INPUT,
                    path + " belongs to an SQLite database that is in use, so a copy could lack changes."
                            + " Close its program, or use the mesh command, which copies an open database safely.");
        }
        if (alone
                && beginsWith(head, DATABASE)
                && head.length > WRITE_VERSION_OFFSET
                && head[WRITE_VERSION_OFFSET] == WAL_MODE) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BAD_INPUT,
                    path + " is an SQLite database whose latest changes may lie in a file beside it."
                            + " Choose its whole folder, or use the mesh command, which copies an open database safely.");
        }
    }

    private static boolean beginsWith(byte[] head, byte[] signature) {
        return head.length >= signature.length
                && Arrays.equals(head, 0, signature.length, signature, 0, signature.length);
    }
}
