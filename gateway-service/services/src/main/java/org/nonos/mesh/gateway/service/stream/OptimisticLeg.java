package org.nonos.mesh.gateway.service.stream;

import java.util.concurrent.CompletableFuture;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.Carrier;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.onion.cell.EndReason;

/**
 * A first leg that carries the program's bytes before the far node has greeted. Another thread reads the greeting; until it has, this leg
 * neither reads nor breaks, because a stream without its secret could not move to another leg.
 */
final class OptimisticLeg implements ByteStream {
    private final ByteStream leg;
    private final CompletableFuture<?> settled;

    /** @param settled completes normally once the greeting has come, or never will */
    OptimisticLeg(ByteStream leg, CompletableFuture<?> settled) {
        this.leg = leg;
        this.settled = settled;
    }

    @Override
    public byte[] read(long deadlineNanos) throws StreamFailure {
        settled.join();
        return leg.read(deadlineNanos);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws StreamFailure {
        try {
            leg.write(bytes, offset, length);
        } catch (StreamFailure e) {
            settled.join();
            throw e;
        }
    }

    @Override
    public Carrier carrier() {
        return leg.carrier();
    }

    @Override
    public void onDrain(Runnable listener) {
        leg.onDrain(listener);
    }

    @Override
    public void finish() {
        leg.finish();
    }

    @Override
    public void fail(EndReason reason) {
        settled.thenRun(() -> leg.fail(reason));
    }
}
