package org.nonos.mesh.kit.boot;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.function.Supplier;

/** Shrinks the heap once after a burst of work has grown it. An ordinary collection leaves room for a burst that may never come again. */
final class IdleHeap {
    private static final long QUIET_BYTES = 1L << 20;
    private static final long WORTHWHILE_BYTES = 8L << 20;
    private static final String MIN_FREE = "MinHeapFreeRatio";
    private static final String MAX_FREE = "MaxHeapFreeRatio";

    private final Supplier<MemoryUsage> old;
    private final Runnable shrink;
    private long lastUsedBytes;
    private long settledBytes;

    /** @param old returns the size of the old generation */
    IdleHeap(Supplier<MemoryUsage> old, Runnable shrink) {
        this.old = old;
        this.shrink = shrink;
        this.settledBytes = old.get().getCommitted();
    }

    /** One thread calls this once a minute. */
    void look() {
        MemoryUsage now = old.get();
        boolean quiet = Math.abs(now.getUsed() - lastUsedBytes) < QUIET_BYTES;
        lastUsedBytes = now.getUsed();
        settledBytes = Math.min(settledBytes, now.getCommitted());
        if (quiet && now.getCommitted() - settledBytes >= Math.max(WORTHWHILE_BYTES, settledBytes / 5)) {
            shrink.run();
            settledBytes = old.get().getCommitted();
        }
    }

    /** The usual ratios return afterwards, because a heap that grows in such small steps would be collected all the time. */
    static void collectTightly() {
        HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        String minFree = jvm.getVMOption(MIN_FREE).getValue();
        String maxFree = jvm.getVMOption(MAX_FREE).getValue();
        jvm.setVMOption(MIN_FREE, "0");
        jvm.setVMOption(MAX_FREE, "10");
        System.gc();
        jvm.setVMOption(MAX_FREE, maxFree);
        jvm.setVMOption(MIN_FREE, minFree);
    }
}
