package org.nonos.mesh.kit.local;

import java.util.function.LongSupplier;

/** The time of day by which a node's layers go, in UTC milliseconds: this machine's, with the gateway's correction. */
public final class NodeClock implements LongSupplier {

    private volatile long offsetMillis;

    @Override
    public long getAsLong() {
        return System.currentTimeMillis() + offsetMillis;
    }

    /** What is added to the machine's clock from now on. */
    public void correctBy(long millis) {
        offsetMillis = millis;
    }
}
