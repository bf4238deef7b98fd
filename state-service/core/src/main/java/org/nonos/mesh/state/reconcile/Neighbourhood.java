package org.nonos.mesh.state.reconcile;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.Storers;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.catalogue.Catalogue;

/** The linked peers. Roots are exchanged with those that keep the same records as this node: at radius 0, with all. */
public final class Neighbourhood {

    private final NodeId self;
    private final Catalogue catalogue;
    private final RootExchange exchange;
    private final Set<NodeId> linked = new LinkedHashSet<>();
    private boolean everLinked;

    public Neighbourhood(NodeId self, Catalogue catalogue, RootExchange exchange) {
        this.self = self;
        this.catalogue = catalogue;
        this.exchange = exchange;
    }

    public void linkUp(NodeId peer, long nowMillis, Effects<StateEffect> out) {
        linked.add(peer);
        everLinked = true;
        if (catalogue.storers().areNeighbours(self, peer)) {
            exchange.linkUp(peer, nowMillis, out);
        }
    }

    public void linkDown(NodeId peer) {
        linked.remove(peer);
        exchange.linkDown(peer);
    }

    /** A live view. */
    public Set<NodeId> linked() {
        return Collections.unmodifiableSet(linked);
    }

    public void linksLost() {
        linked.clear();
        exchange.linksLost();
    }

    /** The network has gone, or the gateway. */
    public boolean isCutOff() {
        return everLinked && linked.isEmpty();
    }

    public void changed(Storers storers, long nowMillis, Effects<StateEffect> out) {
        List<Write> writes = new ArrayList<>();
        catalogue.storers(storers, writes);
        if (!writes.isEmpty()) {
            out.add(new StateEffect.Persist(writes));
        }
        for (NodeId peer : linked) {
            if (!storers.areNeighbours(self, peer)) {
                exchange.linkDown(peer);
            } else if (!exchange.isLinked(peer)) {
                exchange.linkUp(peer, nowMillis, out);
            }
        }
    }
}
