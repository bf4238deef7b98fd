package org.nonos.mesh.gateway.service.attach;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.function.DoubleSupplier;

/**
 * Tells a frozen layer from a slow one by the pulses that it sends every second. Silence is counted in the gateway's own ticks, so a pause
 * of the whole machine counts as one second. A layer that has recently stalled and recovered gets more time. It is safe for all threads.
 */
final class Pulse {
    private static final int MIN_SILENT_TICKS = 5;

    /** A longer silence was a freeze, and says nothing about the machine's load. */
    private static final int MAX_STALL_TICKS = 10;

    private static final int MEMORY_TICKS = 600;

    /** A layer that collects its garbage is silent for this much processor time in each of two ticks. */
    private static final long WORK_NANOS = 400_000_000;

    private static final long SAMPLE_NANOS = 40_000_000;
    private static final int MAX_EXCUSED_TICKS = 60;

    private final DoubleSupplier slowdown;
    private double excusedTicks;

    private int silentTicks;
    private int longestStallTicks;
    private int ticksSinceStall;

    Pulse() {
        this(Pulse::measureSlowdown);
    }

    /** @param slowdown returns how many times longer work takes than on an idle machine, and may block */
    Pulse(DoubleSupplier slowdown) {
        this.slowdown = slowdown;
    }

    synchronized void heard() {
        if (silentTicks >= longestStallTicks && silentTicks <= MAX_STALL_TICKS) {
            longestStallTicks = silentTicks;
            ticksSinceStall = 0;
        }
        silentTicks = 0;
        excusedTicks = 0;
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

    /** While the pulse is fading, this samples the machine's load, and gives the layer as much more time as its work would have to wait. */
    void allowForLoad() {
        if (isFading()) {
            excuse((slowdown.getAsDouble() - 1) * WORK_NANOS / 1e9);
        }
    }

    private synchronized void excuse(double ticks) {
        if (isFading()) {
            excusedTicks = Math.min(MAX_EXCUSED_TICKS, excusedTicks + Math.max(0, ticks));
        }
    }

    /** Uses 40 ms of processor time, which spans several of the scheduler's slices. The load average is too slow, and ignores a container's quota. */
    private static double measureSlowdown() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long usedNanos = threads.isCurrentThreadCpuTimeSupported() ? threads.getCurrentThreadCpuTime() : -1;
        long begunAtNanos = System.nanoTime();
        while (usedNanos >= 0 && threads.getCurrentThreadCpuTime() - usedNanos < SAMPLE_NANOS) {
            Thread.onSpinWait();
        }
        return (double) (System.nanoTime() - begunAtNanos) / SAMPLE_NANOS;
    }

    synchronized boolean hasStopped() {
        return silentTicks >= Math.max(MIN_SILENT_TICKS, 2 * longestStallTicks) + (int) excusedTicks;
    }
}
