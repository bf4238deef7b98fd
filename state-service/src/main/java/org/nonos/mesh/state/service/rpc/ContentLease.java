package org.nonos.mesh.state.service.rpc;

import io.grpc.StatusRuntimeException;
import java.util.concurrent.atomic.AtomicLong;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.service.runtime.StateEngine;

/** Keeps one capsule from eviction until it is closed. */
final class ContentLease implements AutoCloseable {

    private static final AtomicLong NUMBERS = new AtomicLong();

    private final StateEngine engine;
    private final long number = NUMBERS.incrementAndGet();
    private volatile boolean delivered;

    private ContentLease(StateEngine engine) {
        this.engine = engine;
    }

    /** @throws StatusRuntimeException when the core refuses, or does not answer */
    static ContentLease open(StateEngine engine, Bytes32 capsuleId) {
        ContentLease lease = new ContentLease(engine);
        try {
            engine.core().<Bytes32>request(ask -> new StateInput.OpenLease(lease.number, capsuleId, ask));
            return lease;
        } catch (StatusRuntimeException e) {
            // A core that is only late still opens it.
            lease.close();
            throw e;
        }
    }

    /** The reader has all of the content. */
    void delivered() {
        delivered = true;
    }

    @Override
    public void close() {
        engine.tell(new StateInput.CloseLease(number, delivered));
    }
}
