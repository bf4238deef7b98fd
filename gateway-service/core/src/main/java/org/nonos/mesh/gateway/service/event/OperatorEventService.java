package org.nonos.mesh.gateway.service.event;

import java.util.List;
import java.util.SortedMap;
import java.util.function.LongSupplier;
import org.nonos.mesh.gateway.event.OperatorEventTable;
import org.nonos.mesh.gateway.event.OperatorEventTable.KeptEvent;
import org.nonos.mesh.kit.local.GossipClient;
import org.nonos.mesh.kit.local.Watch;
import org.nonos.mesh.local.gossip.GossipItem;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.layer.Layer;

/** Signs this node's operator events, and keeps them with those that gossip brings. Safe for all threads. */
public final class OperatorEventService {
    private final Signer signer;
    private final LongSupplier clock;
    private final OperatorEventTable table;

    /** @param clock since 1970 */
    public OperatorEventService(Signer signer, LongSupplier clock) {
        this.signer = signer;
        this.clock = clock;
        this.table = new OperatorEventTable(signer.nodeId());
    }

    /** @throws IllegalArgumentException where a field breaks a limit of {@link OperatorEvent} */
    public OperatorEvent sign(String type, SortedMap<String, String> attributes) {
        return OperatorEvent.sign(signer, clock.getAsLong(), type, attributes);
    }

    /** Keeps what gossip brings for as long as the watch runs. */
    public Watch<GossipItem> subscribe(GossipClient gossip) {
        return gossip.subscribe(GossipKind.deliveredTo(Layer.GATEWAY), (kind, item) -> {
            if (kind == GossipKind.OPERATOR_EVENT) {
                heard(item.getPayload().toByteArray());
            }
        });
    }

    private synchronized void heard(byte[] payload) {
        table.heard(payload, clock.getAsLong());
    }

    public synchronized void keep(OperatorEvent event) {
        table.add(event, clock.getAsLong());
    }

    public synchronized List<KeptEvent> newestFirst() {
        return table.newestFirst(clock.getAsLong());
    }
}
