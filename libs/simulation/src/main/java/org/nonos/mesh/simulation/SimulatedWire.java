package org.nonos.mesh.simulation;

import java.util.function.LongSupplier;

/** One direction of a connection, as TCP makes it: what is sent arrives in order, and nothing once it is cut. */
public final class SimulatedWire {

    private final VirtualTime time;
    private final LongSupplier travelMicros;
    private final long bytesPerSecond;
    private long freeAtMicros;
    private long lastArrivalMicros;
    private boolean open = true;

    /** A wire that carries any amount. */
    public SimulatedWire(VirtualTime time, LongSupplier travelMicros) {
        this(time, travelMicros, Long.MAX_VALUE);
    }

    /** @param travelMicros asked for each message; a slow one holds up those behind it */
    public SimulatedWire(VirtualTime time, LongSupplier travelMicros, long bytesPerSecond) {
        this.time = time;
        this.travelMicros = travelMicros;
        this.bytesPerSecond = bytesPerSecond;
    }

    /** @param arrival run when the last of so many bytes is at the other end */
    public void send(int bytes, Runnable arrival) {
        freeAtMicros = Math.max(freeAtMicros, time.nowMicros()) + 1_000_000L * bytes / bytesPerSecond;
        lastArrivalMicros = Math.max(lastArrivalMicros, freeAtMicros + travelMicros.getAsLong());
        time.after(lastArrivalMicros - time.nowMicros(), () -> {
            if (open) {
                arrival.run();
            }
        });
    }

    public boolean isOpen() {
        return open;
    }

    /** What is on its way is lost. */
    public void cut() {
        open = false;
    }
}
