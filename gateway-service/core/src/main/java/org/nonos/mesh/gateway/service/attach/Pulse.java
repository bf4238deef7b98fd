package org.nonos.mesh.gateway.service.attach;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/**
 * Tells a frozen layer from a slow one by the pulses that it sends every second. Silence is counted in the gateway's own ticks, so a pause
 * of the whole machine counts as one second. A layer that has recently stalled and recovered gets more time. It is safe for all threads.
 */
final class Pulse {
    private static final int MIN_SILENT_TICKS = 5;

    /** A longer silence was a freeze, and says nothing about the machine's load. */
    private static final int MAX_STALL_TICKS = 10;

    private static final int MEMORY_TICKS = 600;

    private static final long WORK_NANOS = 400_000_000;

    private int silentTicks;
    private int longestStallTicks;
    private int ticksSinceStall;

    synchronized void heard() {
        if (silentTicks >= longestStallTicks && silentTicks <= MAX_STALL_TICKS) {
            longestStallTicks = silentTicks;
            ticksSinceStall = 0;
        }
        silentTicks = 0;
    }

    /** The gateway calls this a second after the last call has ended. */
    synchronized void tick() {
        silentTicks++;
        if (++ticksSinceStall > MEMORY_TICKS) {
            longestStallTicks = 0;
        }
    }

    /** Returns whether the silence is about to count as a freeze. */
    private synchronized boolean isFading() {
        return silentTicks >= MIN_SILENT_TICKS - 2 && silentTicks < MIN_SILENT_TICKS;
    }

    /**
     * Blocks while the pulse is fading, until this thread has used 0.4 s of processor time. A layer that collects its garbage on an overloaded
     * machine is silent for many seconds. This thread gets as small a share of the processors, so the next tick comes that much later.
     */
    void awaitProcessorTime() {
        if (isFading()) {
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            long begunAtNanos = threads.isCurrentThreadCpuTimeSupported() ? threads.getCurrentThreadCpuTime() : -1;
            while (begunAtNanos >= 0 && isFading() && threads.getCurrentThreadCpuTime() - begunAtNanos < WORK_NANOS) {
                Thread.onSpinWait();
            }
        }
    }

    synchronized boolean hasStopped() {
        return silentTicks >= Math.max(MIN_SILENT_TICKS, 2 * longestStallTicks);
    }
}
