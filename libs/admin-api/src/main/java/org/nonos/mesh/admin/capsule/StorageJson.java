package org.nonos.mesh.admin.capsule;

import java.util.List;
import org.nonos.mesh.admin.node.DiskJson;

/**
 * Disk usage of capsules, and its limits.
 *
 * @param quotaBytes 0: none
 * @param freeBytes the free space on the volume that holds capsules
 * @param disks the volumes of all layers that answer; zones are on that of the gateway
 * @param cacheBytes the part of the used bytes that only the cache owns
 * @param seedingOff whether the node uploads only its own capsules, because it is metered, near its traffic limit or told not to seed
 */
public record StorageJson(
        long usedBytes,
        long quotaBytes,
        long freeBytes,
        long freeFloorBytes,
        List<DiskJson> disks,
        long cacheBytes,
        long cacheLimitBytes,
        boolean seedingOff) {}
