package org.nonos.mesh.simulation;

import org.nonos.mesh.protocol.core.Clocks;

/** One run of a program on a {@link SimulatedHost}, from its start to its end. */
public final class SimulatedProcess {

    private final SimulatedHost host;
    private final VirtualTime time;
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
        time.after(delayMicros, () -> {
            if (alive) {
                action.run();
            }
        });
    }

    public void afterMillis(long delayMillis, Runnable action) {
        after(1_000 * delayMillis, action);
    }

    void end() {
        alive = false;
    }
}
