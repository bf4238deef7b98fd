package org.nonos.mesh.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Durable;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.core.Write;

/**
 * Runs a core as the service kit does: effects are carried out in order, and none before what its step made {@link
 * Durable} is synced. A process that dies in between has neither written nor said anything of it.
 */
public final class SimulatedLoop<I, E> {

    private final LayerCore<I, E> core;
    private final SimulatedDisk disk;
    private final SimulatedProcess process;
    private final Consumer<E> carryOut;
    private final ArrayDeque<E> effects = new ArrayDeque<>();
    private final List<Write> unsynced = new ArrayList<>();
    private final Effects<E> sink = this::take;
    private @Nullable SimulatedTicks ticks;

    /** How many of the first effects wait for nothing. */
    private int ready;

    private ToLongFunction<I> costMicros = _ -> 0;
    private long busyUntilMicros = Long.MIN_VALUE;
    private int queued;
    private boolean syncing;
    private boolean draining;

    /** @param carryOut gets every effect, the durable ones too, and may tell this loop more */
    public SimulatedLoop(LayerCore<I, E> core, SimulatedDisk disk, SimulatedProcess process, Consumer<E> carryOut) {
        this.core = core;
        this.disk = disk;
        this.process = process;
        this.carryOut = carryOut;
    }

    /** Simulates a busy processor. The function returns how many microseconds an input costs. The loop steps the core only after that time, and later inputs and ticks wait in order. */
    public void charge(ToLongFunction<I> micros) {
        costMicros = micros;
    }

    /** Steps the core, unless its process has ended. That happens at once, unless inputs are {@link #charge charged}. */
    public void tell(I input) {
        if (!process.isAlive()) {
            return;
        }
        long micros = costMicros.applyAsLong(input);
        if (micros == 0 && queued == 0) {
            step(input);
            return;
        }
        long nowMicros = process.clocks().steadyMicros();
        busyUntilMicros = Math.max(busyUntilMicros, nowMicros) + micros;
        queued++;
        process.after(busyUntilMicros - nowMicros, () -> {
            queued--;
            step(input);
        });
    }

    private void step(I input) {
        Clocks clocks = process.clocks();
        core.step(input, clocks, sink);
        if (ticks != null) {
            ticks.stepped(clocks);
        }
        if (unsynced.isEmpty() || disk.syncMicros() == 0) {
            release();
        } else if (!syncing) {
            syncing = true;
            process.after(disk.syncMicros(), this::release);
        }
    }

    /** Tells it later. */
    public void schedule(I input, long delayMillis) {
        process.afterMillis(delayMillis, () -> tell(input));
    }

    /** Ticks now, and after every period in which the core is not idle. */
    public void repeat(I tick, long periodMillis) {
        ticks = new SimulatedTicks(core, process, periodMillis, () -> tell(tick));
        tell(tick);
    }

    private void take(E effect) {
        effects.add(effect);
        if (effect instanceof Durable durable) {
            unsynced.addAll(durable.writes());
        }
    }

    private void release() {
        if (!unsynced.isEmpty()) {
            disk.write(unsynced);
            unsynced.clear();
            syncing = false;
        }
        ready = effects.size();
        if (draining) {
            return;
        }
        draining = true;
        try {
            while (ready > 0 && process.isAlive()) {
                ready--;
                carryOut.accept(effects.remove());
            }
        } finally {
            draining = false;
        }
    }
}
