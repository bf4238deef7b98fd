package org.nonos.mesh.kit.health;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.local.shared.ProcessUsage;
import org.nonos.mesh.platform.ResidentMemory;

/** Measures this process when somebody asks. The CPU figure is the average since the previous measurement. */
final class ProcessMeter {
    private static final long MIN_INTERVAL_MILLIS = 2_000;

    private final String id = UUID.randomUUID().toString();
    private @Nullable ProcessUsage last;
    private long lastUptimeMillis;
    private long lastCpuMillis;

    synchronized ProcessUsage usage() {
        long uptimeMillis = ManagementFactory.getRuntimeMXBean().getUptime();
        if (last != null && uptimeMillis - lastUptimeMillis < MIN_INTERVAL_MILLIS) {
            return last;
        }
        OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        long cpuMillis = TimeUnit.NANOSECONDS.toMillis(system.getProcessCpuTime());
        Runtime jvm = Runtime.getRuntime();
        last = ProcessUsage.newBuilder()
                .setId(id)
                .setCpuPercent(100.0 * (cpuMillis - lastCpuMillis) / Math.max(1, uptimeMillis - lastUptimeMillis))
                .setMemoryBytes(ResidentMemory.bytes())
                .setMemoryLimitBytes(system.getTotalMemorySize())
                .setHeapBytes(jvm.totalMemory() - jvm.freeMemory())
                .setHeapLimitBytes(jvm.maxMemory())
                .build();
        lastUptimeMillis = uptimeMillis;
        lastCpuMillis = cpuMillis;
        return last;
    }
}
