package org.nonos.mesh.gateway.service.feature;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.protocol.backup.BackupRules;

/** A feature's properties record, and what it uses on this machine. All are bound and checked before the data folder is touched. */
public interface FeatureSettings {

    /** Checked together before anything listens. {@code @Order} on the record says which feature binds first. */
    default List<ListeningPort> listeningPorts() {
        return List.of();
    }

    /** Files whose content must never be published, each with a phrase that names it. */
    default Map<Path, String> secretFiles() {
        return Map.of();
    }

    /** For the feature's files in the gateway's folder. */
    default BackupRules backupRules() {
        return BackupRules.NONE;
    }
}
