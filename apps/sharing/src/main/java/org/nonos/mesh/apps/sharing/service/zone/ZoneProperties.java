package org.nonos.mesh.apps.sharing.service.zone;

import org.nonos.mesh.apps.sharing.service.zone.disk.ZoneDisk;
import org.nonos.mesh.apps.sharing.zone.node.ZoneLimits;
import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.nonos.mesh.protocol.backup.BackupRules;
import org.nonos.mesh.zone.DialPolicy;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of zones.
 *
 * @param openQuotaBytes what strangers may store here; 0: what {@code mesh mirror open} says, which is nothing at first
 * @param quotaBytes for the content of own and mirrored zones together; 0: none
 * @param cacheBytes of chunks that this node has read
 * @param maxHeads kept as a directory
 * @param maxSelfHosted own zones without a mirror; each takes three circuits
 * @param maxReaders streams that fetch from this mirror at a time
 * @param repair whether a mirror audits the others and uploads copies to replace them
 * @param dialLinks whether {@code mesh get} and {@code mesh follow} dial the addresses in a link
 * @param historyBytes of earlier versions, for each named zone
 * @param depositKeys whether invited mirrors keep the sealed keys of named zones, for {@code mesh zone recover}
 */
@ConfigurationProperties("mesh.gateway.zones")
public record ZoneProperties(
        @DefaultValue("0") long openQuotaBytes,
        @DefaultValue("0") long quotaBytes,
        @DefaultValue("2147483648") long cacheBytes,
        @DefaultValue("4096") int maxHeads,
        @DefaultValue("32") int maxSelfHosted,
        @DefaultValue("64") int maxReaders,
        @DefaultValue("true") boolean repair,
        @DefaultValue("ask") DialPolicy dialLinks,
        @DefaultValue("2147483648") long historyBytes,
        @DefaultValue("true") boolean depositKeys)
        implements FeatureSettings {
    private static final int MAX_COUNT = 1_000_000;

    public ZoneProperties {
        require("open-quota-bytes", openQuotaBytes, 0, Long.MAX_VALUE);
        require("quota-bytes", quotaBytes, 0, Long.MAX_VALUE);
        require("cache-bytes", cacheBytes, 0, Long.MAX_VALUE);
        require("history-bytes", historyBytes, 0, Long.MAX_VALUE);
        require("max-heads", maxHeads, 1, MAX_COUNT);
        require("max-self-hosted", maxSelfHosted, 0, MAX_COUNT);
        require("max-readers", maxReaders, 1, MAX_COUNT);
    }

    private static void require(String name, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException("mesh.gateway.zones." + name + " must be "
                    + (value < min ? "at least " + min : "at most " + max) + ", got " + value);
        }
    }

    ZoneLimits limits(boolean metered) {
        return new ZoneLimits(
                openQuotaBytes, maxHeads, maxSelfHosted, maxReaders, repair, historyBytes, depositKeys, metered);
    }

    @Override
    public BackupRules backupRules() {
        return ZoneDisk.BACKUP_RULES;
    }
}
