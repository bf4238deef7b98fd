package org.nonos.mesh.apps.sharing.zone.node;

/** The settings {@code mesh.gateway.zones.*} that the roles need; docs/reference/gateway.md describes them. */
public record ZoneLimits(
        long openQuotaBytes,
        int maxHeads,
        int maxSelfHosted,
        int maxReaders,
        boolean repair,
        long historyBytes,
        boolean depositKeys,
        boolean metered) {
    /** On a connection that is not metered. */
    public ZoneLimits(
            long openQuotaBytes,
            int maxHeads,
            int maxSelfHosted,
            int maxReaders,
            boolean repair,
            long historyBytes,
            boolean depositKeys) {
        this(openQuotaBytes, maxHeads, maxSelfHosted, maxReaders, repair, historyBytes, depositKeys, false);
    }

    /** With the default history and recovery. */
    public ZoneLimits(long openQuotaBytes, int maxHeads, int maxSelfHosted, int maxReaders, boolean repair) {
        this(openQuotaBytes, maxHeads, maxSelfHosted, maxReaders, repair, 2L << 30, true);
    }
}
