package org.nonos.mesh.discovery;

/** The classes of storage and bandwidth that this node announces: as the operator has set them, or else as measured. */
final class Capacity {
    /** So long the best rate stands, so that records do not tell when the node was busy. */
    private static final long RATE_LIFE_MILLIS = 5 * 86_400_000L;

    private final DiscoverySettings settings;
    private int storageClass;
    private int bandwidthClass;
    private long bestAtMillis;

    Capacity(DiscoverySettings settings) {
        this.settings = settings;
    }

    void room(long bytes) {
        storageClass = log2(bytes >> 20);
    }

    void carried(long bytesPerSecond, long nowMillis) {
        int seen = log2(bytesPerSecond / 125);
        if (seen >= bandwidthClass || nowMillis - bestAtMillis > RATE_LIFE_MILLIS) {
            bandwidthClass = Math.max(seen, bandwidthClass - 1);
            bestAtMillis = nowMillis;
        }
    }

    private static int log2(long count) {
        return Long.SIZE - 1 - Long.numberOfLeadingZeros(Math.max(1, count));
    }

    /** About 2^n MiB. */
    int storageClass() {
        return settings.storageClass() == 0 ? storageClass : settings.storageClass();
    }

    /** About 2^n kbit/s. */
    int bandwidthClass() {
        return settings.bandwidthClass() == 0 ? bandwidthClass : settings.bandwidthClass();
    }
}
