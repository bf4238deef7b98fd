package org.nonos.mesh.capsule.sandbox;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Kills the largest runner when all together hold too much. Left to the kernel, that would end a whole Kubernetes container with every
 * runner in it. Without Linux's {@code /proc} it does nothing.
 */
final class MemoryBudget {
    private static final long INTERVAL_MILLIS = 20;
    private static final Pattern ANONYMOUS_KIB = Pattern.compile("RssAnon:\\s*(\\d+)");

    private final LongSupplier maxBytes;
    private final Set<ProcessHandle> runners = new HashSet<>();

    /** @param maxBytes is not asked before there is a runner */
    MemoryBudget(LongSupplier maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** The container's limit, or else the machine's memory. */
    static long systemBytes() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    }

    synchronized void add(ProcessHandle runner) {
        try {
            Files.writeString(procFile(runner, "oom_score_adj"), "1000", StandardOpenOption.WRITE);
        } catch (IOException e) {
            // If memory runs out all the same, the kernel chooses by size alone, and may choose the node.
        }
        if (runners.isEmpty()) {
            Thread.ofPlatform().name("mesh-runner-memory").daemon().start(this::watch);
        }
        runners.add(runner);
    }

    private void watch() {
        long limitBytes = maxBytes.getAsLong();
        while (enforce(limitBytes)) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(INTERVAL_MILLIS));
        }
    }

    /** Whether any runner is left. */
    private synchronized boolean enforce(long limitBytes) {
        runners.removeIf(runner -> !runner.isAlive());
        Map<ProcessHandle, Long> held = new HashMap<>();
        runners.forEach(runner -> held.put(runner, heldBytes(runner)));
        while (held.values().stream().mapToLong(Long::longValue).sum() > limitBytes) {
            ProcessHandle largest = Collections.max(held.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            largest.destroyForcibly();
            held.remove(largest);
            runners.remove(largest);
        }
        return !runners.isEmpty();
    }

    /** Without mapped files, which runners share and the kernel can drop. */
    private static long heldBytes(ProcessHandle runner) {
        try {
            Matcher line = ANONYMOUS_KIB.matcher(Files.readString(procFile(runner, "status")));
            return line.find() ? Long.parseLong(line.group(1)) * 1_024 : 0;
        } catch (IOException ended) {
            return 0;
        }
    }

    private static Path procFile(ProcessHandle runner, String name) {
        return Path.of("/proc", Long.toString(runner.pid()), name);
    }
}
