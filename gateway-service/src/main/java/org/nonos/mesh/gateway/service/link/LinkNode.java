package org.nonos.mesh.gateway.service.link;

import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.onion.cell.CellArena;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * This node as each of its connections needs it.
 *
 * @param arena gives the buffers of cells that arrive
 * @param refusals counts them by reason
 */
record LinkNode(
        NodeId self,
        LinkSettings settings,
        GatewayLimits limits,
        OwnHello hello,
        Admission admission,
        CellArena arena,
        LongSupplier clock,
        Consumer<String> refusals,
        LinkListener listener) {

    long now() {
        return clock.getAsLong();
    }

    void refused(String reason) {
        refusals.accept(reason);
    }
}
