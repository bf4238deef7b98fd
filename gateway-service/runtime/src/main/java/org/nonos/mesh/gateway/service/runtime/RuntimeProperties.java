package org.nonos.mesh.gateway.service.runtime;

import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.nonos.mesh.protocol.backup.BackupRules;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The capsule runtime's configuration.
 *
 * @param runtimeSocket of the container that runs capsules; null: they run in children of this process
 */
@ConfigurationProperties("mesh.gateway")
public record RuntimeProperties(@Nullable Path runtimeSocket) implements FeatureSettings {

    static final String SCRATCH_FOLDER = "runner";

    @Override
    public BackupRules backupRules() {
        return new BackupRules(Set.of(), Set.of(SCRATCH_FOLDER));
    }
}
