package org.nonos.mesh.gateway.service.link;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.link.ProbeBudget;
import org.nonos.mesh.gateway.realm.RealmGate;
import org.nonos.mesh.onion.cell.CellArena;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * This node as each of its connections needs it.
 *
 * @param arena gives the buffers of cells that arrive
 * @param refusals counts them by reason
 */
record LinkNode(
        HybridIdentity identity,
        LinkSettings settings,
        GatewayLimits limits,
        RealmGate gate,
        OwnHello hello,
        AtomicLong clockCorrectionMillis,
        BandwidthCap sending,
        BandwidthCap receiving,
        ProbeBudget probes,
        Admission admission,
        CellArena arena,
        LongSupplier clock,
        Consumer<String> refusals,
        LinkListener listener) {

    /** For how long things last: of a clock that nobody sets. */
    long now() {
        return steadyMillis();
    }

    static long steadyMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    long wallMillis() {
        return clock.getAsLong();
    }

    void refused(String reason) {
        refusals.accept(reason);
    }

    NodeId self() {
        return identity.classical().nodeId();
    }
}
