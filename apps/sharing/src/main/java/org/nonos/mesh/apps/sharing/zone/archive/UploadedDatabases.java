package org.nonos.mesh.apps.sharing.zone.archive;

import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.zone.selection.SqliteSignatures;

/** Refuses the SQLite databases that a browser cannot upload whole, or would upload with deleted rows. */
final class UploadedDatabases {
    private UploadedDatabases() {}

    /**
     * @param head holds the file's first bytes
     * @param alone whether the file was chosen without its folder, so that its journal would not be seen
     */
    static void requireWhole(String path, byte[] head, boolean alone) {
        if (path.matches("(?s).+-(wal|journal)") && SqliteSignatures.isJournal(head)) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BAD_INPUT,
                    path + " belongs to an SQLite database that is in use, so a copy could lack changes."
                            + " Close its program, or use the mesh command, which copies an open database safely.");
        }
        if (alone && SqliteSignatures.isInWalMode(head)) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BAD_INPUT,
                    path + " is an SQLite database whose latest changes may lie in a file beside it."
                            + " Choose its whole folder, or use the mesh command, which copies an open database safely.");
        }
        if (SqliteSignatures.hasFreePages(head)) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BAD_INPUT,
                    path + " is an SQLite database that may still contain deleted rows."
                            + " Run VACUUM on it, or use the mesh command, which leaves such rows out.");
        }
    }
}
