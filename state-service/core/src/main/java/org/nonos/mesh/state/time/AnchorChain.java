package org.nonos.mesh.state.time;

import java.util.Optional;
import org.nonos.mesh.protocol.clock.ClockCheck;
import org.nonos.mesh.protocol.clock.StoreClock;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.catalogue.Tables.ClosedCycle;
import org.nonos.mesh.state.message.RootsFrame;

/**
 * This node's own proof cycles. When one ends it is closed into an anchor, {@code H(previous anchor ‖ cycle ‖ state root
 * ‖ receipts root)}. Cycles in which the node did not run have no anchor. A clock that goes back a little changes nothing; if
 * it goes back further it was wrong before, and the book follows it.
 */
public final class AnchorChain {

    /** By so many cycles the clocks of two nodes may differ, and one node's from one moment to the next. */
    private static final long SLIGHT_CYCLES = 10;

    private final ProofCycles cycles;
    private final StoreClock clock;
    private long current;
    private ClosedCycle last = new ClosedCycle(0, Bytes32.ZERO);

    public AnchorChain(ProofCycles cycles, StoreClock clock, long nowMillis) {
        this.clock = clock;
        this.cycles = cycles;
        this.current = cycles.cycleAt(nowMillis);
    }

    public void restore(ClosedCycle closed) {
        last = closed;
        if (closed.cycle() - current < SLIGHT_CYCLES) {
            current = Math.max(current, closed.cycle() + 1);
        }
    }

    public long current() {
        return current;
    }

    /** Returns the cycle by which records expire and offers are renewed. It leaves out the unconfirmed jumps of the clock. */
    public long believed() {
        return clock.doubtedMillis() > 0 ? Math.min(current, cycles.cycleAt(clock.believedMillis())) : current;
    }

    /** Returns whether the clock has jumped back without being confirmed, so that valid records seem to lie in the future. */
    public boolean mayBeBehind() {
        return clock.doubtedMillis() < -ClockCheck.TOLERANCE_MILLIS;
    }

    /** The last closed cycle; all zero before the first. */
    public ClosedCycle last() {
        return last;
    }

    public boolean isOver(long nowMillis) {
        long clock = cycles.cycleAt(nowMillis);
        return clock > current || clock < current - SLIGHT_CYCLES;
    }

    public long millisLeft(long nowMillis) {
        return isOver(nowMillis) ? 0 : cycles.startMillis(current + 1) - nowMillis;
    }

    /** Closes the current cycle with these roots, and goes to the cycle of {@code nowMillis}. */
    public Optional<ClosedCycle> turn(RootsFrame roots, long nowMillis) {
        if (!isOver(nowMillis)) {
            return Optional.empty();
        }
        last = new ClosedCycle(current, anchor(last.anchor(), current, roots));
        current = cycles.cycleAt(nowMillis);
        return Optional.of(last);
    }

    public static Bytes32 anchor(Bytes32 previous, long cycle, RootsFrame roots) {
        return Hashes.domain(
                "cycle-anchor",
                previous.toArray(),
                new ByteWriter(8).u63(cycle).toArray(),
                roots.root().toArray(),
                roots.receipts().toArray());
    }
}
