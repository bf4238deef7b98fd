package org.nonos.mesh.apps.hosting.service.runtime;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.nonos.mesh.protocol.backup.BackupRules;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The capsule runtime's configuration.
 *
 * @param runtimeSocket of the container that runs capsules; null: they run in children of this process
 * @param checkSiteHosts whether a site's port refuses foreign host names also if it is open to other machines
 */
@ConfigurationProperties("mesh.gateway")
public record RuntimeProperties(
        @Nullable Path runtimeSocket, @DefaultValue("false") boolean checkSiteHosts) implements FeatureSettings {

    static final String SCRATCH_FOLDER = "runner";

    /** A port that is open to other machines serves the public, under names that the node does not know. */
    boolean checksHostsAt(InetSocketAddress address) {
        return checkSiteHosts || address.getAddress().isLoopbackAddress();
    }

    @Override
    public BackupRules backupRules() {
        return new BackupRules(Set.of(), Set.of(SCRATCH_FOLDER));
    }
}
