package org.nonos.mesh.state.service.runtime;

import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.Timing;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration of the state layer.
 *
 * @param enabled whether this process runs the layer
 * @param receiptLifetimeCycles for how many cycles this node's receipts count, 1 to 43200
 * @param inputQueue inputs that may wait for the core, 64 to 65536; more frames are refused
 * @param serveIdleMillis after this silence a stream of a far node is closed, 1000 to 600000
 * @param diskThreads threads that write and check content, 1 to 64
 * @param serveWhileFetching whether a public fetch joins swarms, which tells its sources who is fetching
 * @param storage how much of the disk capsules may take
 * @param limits what the layer bounds
 * @param timing when the layer does things by itself
 */
@ConfigurationProperties("mesh.state")
public record StateProperties(
        @DefaultValue("true") boolean enabled,
        @DefaultValue("1440") int receiptLifetimeCycles,
        @DefaultValue("4096") int inputQueue,
        @DefaultValue("30000") long serveIdleMillis,
        @DefaultValue("4") int diskThreads,
        @DefaultValue("true") boolean serveWhileFetching,
        @DefaultValue StorageSettings storage,
        @DefaultValue LimitSettings limits,
        @DefaultValue TimingSettings timing) {

    public StateProperties {
        between("receipt-lifetime-cycles", receiptLifetimeCycles, 1, 43_200);
        between("input-queue", inputQueue, 64, 65_536);
        between("serve-idle-millis", serveIdleMillis, 1_000, 600_000);
        between("disk-threads", diskThreads, 1, 64);
        limits.toLimits();
        timing.toTiming(serveWhileFetching);
    }

    public Timing toTiming() {
        return timing.toTiming(serveWhileFetching);
    }

    /**
     * With a quota, the copies that the operator has fetched are evicted for new content too.
     *
     * @param quotaBytes for the content of all capsules; 0: none
     * @param freeFloorBytes of the disk that capsules leave free; 0 means a fiftieth of the disk, but at most 1 GiB
     * @param cacheBytes limits the copies that were only viewed or run; 0 means a tenth of the disk, but at most 1 GiB
     */
    public record StorageSettings(
            @DefaultValue("0") long quotaBytes,
            @DefaultValue("0") long freeFloorBytes,
            @DefaultValue("0") long cacheBytes) {

        private static final long MAX_DEFAULT_CACHE_BYTES = 1L << 30;
        private static final long MAX_DEFAULT_FLOOR_BYTES = 1L << 30;

        public StorageSettings {
            between("storage.quota-bytes", quotaBytes, 0, 1L << 60);
            between("storage.free-floor-bytes", freeFloorBytes, 0, 1L << 60);
            between("storage.cache-bytes", cacheBytes, 0, 1L << 60);
        }

        /** @param diskBytes is 0 if the disk does not report its size */
        long cacheLimitBytes(long diskBytes) {
            if (cacheBytes > 0) {
                return cacheBytes;
            }
            return diskBytes > 0 ? Math.min(MAX_DEFAULT_CACHE_BYTES, diskBytes / 10) : MAX_DEFAULT_CACHE_BYTES;
        }

        long floorBytes(long diskBytes) {
            return freeFloorBytes > 0 ? freeFloorBytes : Math.min(MAX_DEFAULT_FLOOR_BYTES, diskBytes / 50);
        }

        /** A floor only refuses new content, because the Debian package sets one without the operator's doing. */
        boolean evicts() {
            return quotaBytes > 0;
        }
    }

    /** {@code mesh.state.limits.*}; reasons stand at {@link Limits}. */
    public record LimitSettings(
            @DefaultValue("68719476736") long maxCapsuleBytes,
            @DefaultValue("1000000") int maxManifests,
            @DefaultValue("100000") int maxReceipts,
            @DefaultValue("2000000") int maxHolders,
            @DefaultValue("32") int maxHoldersPerCapsule,
            @DefaultValue("256") int maxRunning,
            @DefaultValue("4") int maxTransfers,
            @DefaultValue("64") int maxQueuedTransfers,
            @DefaultValue("256") int transferHistory,
            @DefaultValue("16") int legWindow,
            @DefaultValue("32") int maxGenerations,
            @DefaultValue("2") int maxReconciliations,
            @DefaultValue("4096") int maxMissing,
            @DefaultValue("1024") int maxRequests,
            @DefaultValue("64") int maxServedStreams,
            @DefaultValue("4") int maxPublishes,
            @DefaultValue("512") int proofUnitsPerSecond,
            @DefaultValue("2048") int proofBurstUnits) {

        public Limits toLimits() {
            return toLimits(Long.MAX_VALUE);
        }

        /** Lowers the limits on manifests and receipts if their trees would not fit this heap. */
        Limits toLimits(long heapBytes) {
            double part = RecordBudget.partThatFits(maxManifests, maxReceipts, heapBytes);
            return new Limits(
                    maxCapsuleBytes,
                    (int) Math.ceil(part * maxManifests),
                    (int) Math.ceil(part * maxReceipts),
                    maxHolders,
                    maxHoldersPerCapsule,
                    maxRunning,
                    maxTransfers,
                    maxQueuedTransfers,
                    transferHistory,
                    legWindow,
                    maxGenerations,
                    maxReconciliations,
                    maxMissing,
                    maxRequests,
                    maxServedStreams,
                    maxPublishes,
                    proofUnitsPerSecond,
                    proofBurstUnits);
        }
    }

    /** {@code mesh.state.timing.*}; meanings stand at {@link Timing}. */
    public record TimingSettings(
            @DefaultValue("1000") long rootsGapMillis,
            @DefaultValue("5000") long rootsChangedMillis,
            @DefaultValue("30000") long rootsIdleMillis,
            @DefaultValue("1500") long reconcileDelayMillis,
            @DefaultValue("2000") long reconcileRetryMillis,
            @DefaultValue("30000") long openMillis,
            @DefaultValue("15000") long replyMillis,
            @DefaultValue("1000") long fetchRetryMillis,
            @DefaultValue("6") int fetchRounds,
            @DefaultValue("1440") int holderLeaseCycles,
            @DefaultValue("true") boolean seededReceipts) {

        Timing toTiming(boolean serveWhileFetching) {
            return new Timing(
                    rootsGapMillis,
                    rootsChangedMillis,
                    rootsIdleMillis,
                    reconcileDelayMillis,
                    reconcileRetryMillis,
                    openMillis,
                    replyMillis,
                    fetchRetryMillis,
                    fetchRounds,
                    holderLeaseCycles,
                    seededReceipts,
                    serveWhileFetching);
        }
    }

    private static void between(String key, long value, long low, long high) {
        if (value < low || value > high) {
            throw new IllegalArgumentException(
                    "mesh.state." + key + " must be " + low + " to " + high + ", but is " + value);
        }
    }
}
