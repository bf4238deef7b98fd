package org.nonos.mesh.admin.zone;

/**
 * Storage that this node's operator has agreed to.
 *
 * @param kind {@code ticket}, {@code open} or {@code seed}
 * @param quotaBytes 0 once it is revoked
 * @param webBytes what browsers may fetch of its zones in a month; 0: nothing
 * @param webSentBytes what they have fetched in this month
 * @param suspended whether it came from a backup, and counts as revoked until its quota is set again
 */
public record GrantJson(
        String grantId,
        String kind,
        String note,
        long quotaBytes,
        long usedBytes,
        int zones,
        long webBytes,
        long webSentBytes,
        boolean suspended) {}
