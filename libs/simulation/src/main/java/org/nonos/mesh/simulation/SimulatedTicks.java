package org.nonos.mesh.simulation;

import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.LayerCore;

/** Ticks at a fixed rate, without those that the core does not need ({@link LayerCore#idleMillis}). */
public final class SimulatedTicks {

    /** So that an idle time without end does not overflow, and a clock that was set is noticed. */
    private static final long LONGEST_MILLIS = 3_600_000;

    private final LayerCore<?, ?> core;
    private final SimulatedProcess process;
    private final long periodMicros;
    private final Runnable tick;
    private long lastMicros;
    private long plannedMicros = Long.MAX_VALUE;

    /** @param tick steps the core, which leads to {@link #stepped} */
    public SimulatedTicks(LayerCore<?, ?> core, SimulatedProcess process, long periodMillis, Runnable tick) {
        this.core = core;
        this.process = process;
        this.periodMicros = 1_000 * periodMillis;
        this.tick = tick;
        this.lastMicros = process.clocks().steadyMicros();
    }

    /** To be called after each step of the core. */
    public void stepped(Clocks clocks) {
        long idleMillis = Math.clamp(core.idleMillis(clocks), 0, LONGEST_MILLIS);
        long neededMicros = Math.max(clocks.steadyMicros(), 1_000 * (clocks.steadyMillis() + idleMillis));
        if (neededMicros > plannedMicros - periodMicros) {
            return;
        }
        long atMicros = lastMicros + periodMicros * Math.max(1, Math.ceilDiv(neededMicros - lastMicros, periodMicros));
        if (atMicros < plannedMicros) {
            plannedMicros = atMicros;
            process.after(atMicros - clocks.steadyMicros(), () -> due(atMicros));
        }
    }

    private void due(long atMicros) {
        if (atMicros == plannedMicros) {
            lastMicros = atMicros;
            plannedMicros = Long.MAX_VALUE;
            tick.run();
        }
    }
}
