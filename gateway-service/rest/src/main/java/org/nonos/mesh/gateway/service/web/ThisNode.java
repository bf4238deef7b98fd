package org.nonos.mesh.gateway.service.web;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;

/** What the admin API says of this node itself. */
public record ThisNode(
        NodeId nodeId, String version, String realm, ProofCycles cycles, LongSupplier clock, long startedAtNanos) {

    /** With {@code .mesh}. */
    public String onionAddress() {
        return nodeId.onionAddress().text();
    }

    /** The proof cycle that it is now. */
    public long cycle() {
        return cycles.cycleAt(clock.getAsLong());
    }

    /** Since the gateway started. */
    public long uptimeSeconds() {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startedAtNanos);
    }
}
