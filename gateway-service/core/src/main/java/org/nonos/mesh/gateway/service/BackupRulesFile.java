package org.nonos.mesh.gateway.service;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.gateway.service.network.MappingService;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.DataFormat;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.protocol.backup.BackupRules;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Leaves the backup rules of the core and of all features in the gateway's folder. */
final class BackupRulesFile {

    private static final Logger LOG = LoggerFactory.getLogger(BackupRulesFile.class);
    private static final BackupRules CORE = new BackupRules(
            Set.of(
                    IdentityCustody.KEY_FILE,
                    "passphrase",
                    "realm",
                    DataFormat.FILE,
                    RealmKeys.MARK_FILE,
                    MappingService.INVITED_FILE,
                    BackupRules.FILE),
            Set.of());

    private BackupRulesFile() {}

    /** A full disk does not end the start; the rules of the previous start then stay. */
    static void write(Path folder, List<FeatureSettings> features) {
        BackupRules rules = features.stream().map(FeatureSettings::backupRules).reduce(CORE, BackupRules::and);
        try {
            DataFolder.replacePrivateFile(
                    folder.resolve(BackupRules.FILE), rules.text().getBytes(StandardCharsets.UTF_8));
        } catch (StoreException e) {
            LOG.warn("the backup rules are not up to date: {}", e.getMessage());
        }
    }
}
