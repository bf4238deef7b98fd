package org.nonos.mesh.apps.sharing.service.zone.disk;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Set;
import org.nonos.mesh.apps.sharing.zone.node.ZoneStorage;
import org.nonos.mesh.protocol.backup.BackupRules;
import org.nonos.mesh.protocol.identity.IdentityKey;

/** The layout of zones in the gateway's folder. */
public record ZoneDisk(
        FileTables keys,
        FileTables records,
        FilePackStore own,
        FilePackStore mirrored,
        FileChunkCache cache,
        long installation) {
    public static final String KEYS = "zone-keys";
    public static final String CACHE = "zone-cache";

    private static final String TABLE_SECRET = "zone-tables";

    public static final BackupRules BACKUP_RULES = new BackupRules(Set.of(KEYS), Set.of(CACHE));

    public static ZoneDisk open(
            Path folder,
            IdentityKey identity,
            long quotaBytes,
            long cacheBytes,
            SecureRandom random,
            Runnable damageSeen) {
        Path zones = folder.resolve("zones");
        PackQuota quota = new PackQuota(quotaBytes);
        return new ZoneDisk(
                keyTables(folder, identity, random),
                new FileTables(zones, identity.deriveSecret(TABLE_SECRET), random),
                new FilePackStore(zones.resolve("own-packs"), quota, damageSeen),
                new FilePackStore(zones.resolve("mirrored-packs"), quota, damageSeen),
                new FileChunkCache(folder.resolve(CACHE), identity.deriveSecret("zone-cache"), cacheBytes),
                Installation.of(folder));
    }

    /** Opens only the tables that an identity export holds. */
    public static FileTables keyTables(Path folder, IdentityKey identity, SecureRandom random) {
        return FileTables.irreplaceable(folder.resolve(KEYS), identity.deriveSecret(TABLE_SECRET), random);
    }

    public ZoneStorage storage() {
        return new ZoneStorage(keys, records, own, mirrored, cache, installation);
    }
}
