package org.nonos.mesh.apps.sharing.service.zone;

import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNode;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneRing;
import org.nonos.mesh.kit.local.ListParts;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.local.routing.RoutingGrpc;
import org.nonos.mesh.local.routing.ZoneNodesView;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.layer.Realm;

/** Asks routing for directories and open mirrors, and keeps the answer for a second. */
final class RingSource {
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final LocalChannels channels;
    private final Realm realm;
    private ZoneNodesView view = ZoneNodesView.getDefaultInstance();
    private ZoneRing ring;
    private long freshUntilNanos = System.nanoTime();

    RingSource(LocalChannels channels, Realm realm) {
        this.channels = channels;
        this.realm = realm;
        this.ring = new ZoneRing(realm, List.of());
    }

    synchronized ZoneRing get() {
        if (System.nanoTime() - freshUntilNanos >= 0) {
            try {
                update(ListParts.join(RoutingGrpc.newBlockingStub(channels.to(Layer.ROUTING))
                        .withDeadlineAfter(TIMEOUT)
                        .zoneNodes(Empty.getDefaultInstance())));
            } catch (StatusRuntimeException e) {
                // While routing is down, its last answer stands.
            }
            // A node that has just started learns of the first others at any moment.
            freshUntilNanos = System.nanoTime() + (view.getNodesCount() > 1 ? FRESH_NANOS : 0);
        }
        return ring;
    }

    /** Asks routing again unless the last answer has the node. */
    synchronized boolean knows(NodeId node) {
        if (!ring.knows(node)) {
            freshUntilNanos = System.nanoTime();
        }
        return get().knows(node);
    }

    private void update(ZoneNodesView next) {
        if (!next.equals(view)) {
            view = next;
            ring = new ZoneRing(
                    realm,
                    next.getNodesList().stream()
                            .map(it -> new ZoneNode(
                                    NodeId.of(it.getNodeId().toByteArray()),
                                    it.getNetwork(),
                                    it.getDirectory(),
                                    it.getOpenMirror(),
                                    it.getFirstSeenMillis()))
                            .toList());
        }
    }
}
