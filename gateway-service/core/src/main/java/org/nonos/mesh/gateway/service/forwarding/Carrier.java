package org.nonos.mesh.gateway.service.forwarding;

import java.util.List;
import org.nonos.mesh.protocol.identity.NodeId;

/** A circuit of this node's own that carries a stream. */
public final class Carrier {

    static final Carrier UNKNOWN = new Carrier(Long.MAX_VALUE, List.of());

    private final List<NodeId> relays;
    private volatile long drainAtNanos;

    public Carrier(long drainAtNanos, List<NodeId> relays) {
        this.drainAtNanos = drainAtNanos;
        this.relays = List.copyOf(relays);
    }

    /** Returns the circuit's soft end as {@code System.nanoTime()} counts, or {@link Long#MAX_VALUE} when this node does not know it. */
    public long drainAtNanos() {
        return drainAtNanos;
    }

    /** Returns the nodes between this node and the last hop. */
    public List<NodeId> relays() {
        return relays;
    }

    /** Returns whether the soft end has come, so that streams belong on another circuit. */
    public boolean drains() {
        long at = drainAtNanos;
        return at != Long.MAX_VALUE && at - System.nanoTime() <= 0;
    }

    /** Brings the soft end forward, because a hop is about to stop. */
    void drainNow() {
        drainAtNanos = System.nanoTime();
    }
}
