package org.nonos.mesh.admin.zone;

/**
 * Storage that this node's operator has agreed to.
 *
 * @param kind {@code ticket}, {@code open} or {@code seed}
 * @param quotaBytes 0 once it is revoked
 */
public record GrantJson(String grantId, String kind, String note, long quotaBytes, long usedBytes, int zones) {}
