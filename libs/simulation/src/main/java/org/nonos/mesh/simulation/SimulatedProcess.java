package org.nonos.mesh.simulation;

import java.util.HashMap;
import java.util.Map;
import org.nonos.mesh.protocol.core.Clocks;

/** One run of a program on a {@link SimulatedHost}, from its start to its end. */
public final class SimulatedProcess {

    private static final long DISTANT_MICROS = 60_000_000;

    private final SimulatedHost host;
    private final VirtualTime time;
    /** Kept here and not among the events, where one of them would hold all of a dead program until its time. */
    private final Map<Long, Runnable> distant = new HashMap<>();

    private boolean alive = true;

    SimulatedProcess(SimulatedHost host, VirtualTime time) {
        this.host = host;
        this.time = time;
    }

    public boolean isAlive() {
        return alive;
    }

    public Clocks clocks() {
        return host.clocks();
    }

    /** Happens unless the process has ended before. */
    public void after(long delayMicros, Runnable action) {
        Runnable due = delayMicros < DISTANT_MICROS ? action : keep(action);
        time.after(delayMicros, () -> {
            if (alive) {
                due.run();
            }
        });
    }

    private Runnable keep(Runnable action) {
        long number = time.planned();
        distant.put(number, action);
        return () -> distant.remove(number).run();
    }

    public void afterMillis(long delayMillis, Runnable action) {
        after(1_000 * delayMillis, action);
    }

    void end() {
        alive = false;
        distant.clear();
    }
}
