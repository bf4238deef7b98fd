package org.nonos.mesh.gateway.service.key;

import java.io.File;
import java.nio.file.Path;
import org.nonos.mesh.protocol.backup.BackupRules;

/**
 * Tells all parts of the gateway whether this is the first start after a restore.
 *
 * @param isSet stays true for this run after the file is deleted
 */
public record RestoreMark(File file, boolean isSet) {

    public static RestoreMark in(Path folder) {
        File file = folder.resolve(BackupRules.RESTORED).toFile();
        return new RestoreMark(file, file.exists());
    }

    /** Makes the next start an ordinary one, and returns whether the mark was there. */
    public boolean delete() {
        return file.delete();
    }
}
