package org.nonos.mesh.simulation;

import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Clocks;

/** A machine with a time of day of its own, on which one process runs at a time. */
public final class SimulatedHost {

    private final VirtualTime time;
    private long wallAtZeroMillis;
    private @Nullable SimulatedProcess process;

    /** @param wallAtZeroMillis what its clock says when virtual time begins, since 1970 */
    public SimulatedHost(VirtualTime time, long wallAtZeroMillis) {
        this.time = time;
        this.wallAtZeroMillis = wallAtZeroMillis;
    }

    public Clocks clocks() {
        return new Clocks(wallAtZeroMillis + time.nowMillis(), time.nowMicros());
    }

    /** Sets the time of day forward, or back; the steady clock goes on as it did. */
    public void moveClock(long byMillis) {
        wallAtZeroMillis += byMillis;
    }

    /** A new process; one that still runs is killed. */
    public SimulatedProcess start() {
        kill();
        process = new SimulatedProcess(this, time);
        return process;
    }

    /** As by kill -9: timers, and whatever waited for the disk, are gone. */
    public void kill() {
        if (process != null) {
            process.end();
            process = null;
        }
    }

    public boolean isAlive() {
        return process != null;
    }
}
