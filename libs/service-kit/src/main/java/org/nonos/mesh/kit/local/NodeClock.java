package org.nonos.mesh.kit.local;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.nonos.mesh.protocol.clock.ClockCheck;

/** The time of day by which a node's layers go, in UTC milliseconds: this machine's, with the gateway's correction. */
public final class NodeClock implements LongSupplier {

    private volatile long offsetMillis;
    private volatile boolean toldAgreed;
    private volatile BooleanSupplier peersAgree = () -> toldAgreed;
    private final ClockCheck check = new ClockCheck(
            this, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), () -> peersAgree.getAsBoolean());

    @Override
    public long getAsLong() {
        return System.currentTimeMillis() + offsetMillis;
    }

    /** What is added to the machine's clock from now on. */
    public void correctBy(long millis) {
        offsetMillis = millis;
    }

    public long correctionMillis() {
        return offsetMillis;
    }

    /** Returns the check that everything in this process asks before it deletes or renews by this clock. */
    public ClockCheck check() {
        return check;
    }

    /** Takes the gateway's word on whether the linked peers agree with this clock. */
    public void toldAgreed(boolean agreed) {
        toldAgreed = agreed;
    }

    /** Lets the gateway's own process look at the links, instead of waiting to be told. */
    public void compareWith(BooleanSupplier peersAgree) {
        this.peersAgree = peersAgree;
    }
}
