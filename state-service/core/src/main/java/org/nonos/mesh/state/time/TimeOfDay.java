package org.nonos.mesh.state.time;

import org.nonos.mesh.protocol.core.Clocks;

/**
 * The time of day in the step that runs, for what is shown or stored. All that waits goes by the steady clock instead, and
 * is turned into time of day only when somebody looks: so it is right by the clock as it is set then.
 */
public final class TimeOfDay {

    private Clocks clocks;

    public TimeOfDay(Clocks clocks) {
        this.clocks = clocks;
    }

    public void turnTo(Clocks now) {
        clocks = now;
    }

    public long nowMillis() {
        return clocks.wallMillis();
    }

    /** For how long things take. */
    public long steadyMillis() {
        return clocks.steadyMillis();
    }

    /** Of a moment of the steady clock. */
    public long of(long steadyMillis) {
        return clocks.wallMillis() - (clocks.steadyMillis() - steadyMillis);
    }

    /** The moment of the steady clock at which it is, or was, so late. */
    public long steadyAt(long wallMillis) {
        return clocks.steadyMillis() - (clocks.wallMillis() - wallMillis);
    }
}
