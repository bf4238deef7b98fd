package org.nonos.mesh.kit.loop;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The inputs that a loop gives to itself at fixed intervals. A timer would wake a second thread for each of them, and an idle node spends
 * most of its processor time on waking threads. It is safe for all threads.
 */
final class Ticks<I> {
    private final List<Tick<I>> all = new ArrayList<>();

    private static final class Tick<I> {
        final I input;
        final long periodNanos;
        long dueNanos;

        Tick(I input, long periodNanos, long nowNanos) {
            this.input = input;
            this.periodNanos = periodNanos;
            this.dueNanos = nowNanos + periodNanos;
        }
    }

    /** The input is first due after one period. */
    synchronized void add(I input, long periodMillis, long nowNanos) {
        all.add(new Tick<>(input, TimeUnit.MILLISECONDS.toNanos(periodMillis), nowNanos));
    }

    /** Hands over each input that is due once, however many of its periods have passed. */
    synchronized void takeDue(long nowNanos, Consumer<I> taker) {
        for (Tick<I> tick : all) {
            if (nowNanos - tick.dueNanos >= 0) {
                tick.dueNanos = nowNanos + tick.periodNanos;
                taker.accept(tick.input);
            }
        }
    }

    synchronized long nanosUntilNext(long nowNanos) {
        long nanos = Long.MAX_VALUE;
        for (Tick<I> tick : all) {
            nanos = Math.min(nanos, tick.dueNanos - nowNanos);
        }
        return nanos;
    }
}
