package org.nonos.mesh.admin.capsule;

/**
 * Disk usage of capsules, and its limits.
 *
 * @param quotaBytes 0: none
 */
public record StorageJson(long usedBytes, long quotaBytes, long freeBytes, long freeFloorBytes) {}
