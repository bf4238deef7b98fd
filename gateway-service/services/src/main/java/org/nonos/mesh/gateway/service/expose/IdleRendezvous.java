package org.nonos.mesh.gateway.service.expose;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.gateway.SharedCircuitLimits;

/** The shared rendezvous that carry no connection. Each holds a circuit, so few are kept, and not for long. */
final class IdleRendezvous {

    /** They may hold this fraction of the node's circuits. */
    private static final int CIRCUITS_DIVISOR = 8;

    private final SharedCircuitLimits limits;
    private final SequencedMap<SharedRendezvous, Long> sinceNanos = new LinkedHashMap<>();

    IdleRendezvous(SharedCircuitLimits limits) {
        this.limits = limits;
    }

    synchronized void add(SharedRendezvous rendezvous) {
        sinceNanos.putLast(rendezvous, System.nanoTime());
        if (sinceNanos.size() > limits.maxSharedCircuits() / CIRCUITS_DIVISOR) {
            closeOldest();
        }
    }

    synchronized void remove(SharedRendezvous rendezvous) {
        sinceNanos.remove(rendezvous);
    }

    synchronized void sweep() {
        long idleNanos = TimeUnit.MILLISECONDS.toNanos(limits.sharedCircuitIdleMillis());
        while (!sinceNanos.isEmpty()
                && System.nanoTime() - sinceNanos.firstEntry().getValue() >= idleNanos) {
            closeOldest();
        }
    }

    /** On another thread, since the caller may hold the lock of another rendezvous. */
    private void closeOldest() {
        CoreStream.THREADS.execute(sinceNanos.pollFirstEntry().getKey()::closeIfIdle);
    }
}
