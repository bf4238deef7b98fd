package org.nonos.mesh.gateway.service.expose;

import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.discovery.NodeRecordView;
import org.nonos.mesh.local.discovery.RecordsRequest;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;

/** The nodes of which discovery holds a whole onion key: those that a circuit can reach. */
final class MeshNodes {

    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long ASK_SECONDS = 3;

    private final NodeId self;
    private final LocalChannels channels;
    private final Consumer<List<NodeId>> told;
    private volatile long freshUntilNanos = System.nanoTime();

    /** @param told gets them whenever discovery was asked, without this node */
    MeshNodes(NodeId self, LocalChannels channels, Consumer<List<NodeId>> told) {
        this.self = self;
        this.channels = channels;
        this.told = told;
    }

    /** Asks anew when the last answer is old, and blocks until the new one is told. */
    synchronized void update() {
        if (isOld()) {
            try {
                List<NodeId> others = DiscoveryGrpc.newBlockingStub(channels.to(Layer.DISCOVERY))
                        .withDeadlineAfter(ASK_SECONDS, TimeUnit.SECONDS)
                        .records(RecordsRequest.getDefaultInstance())
                        .getRecordsList()
                        .stream()
                        .filter(record -> !record.getOnionKemKey().isEmpty())
                        .map(NodeRecordView::getNodeId)
                        .flatMap(id -> NodeId.decode(id.toByteArray()).asOptional().stream())
                        .filter(id -> !id.equals(self))
                        .toList();
                told.accept(others);
            } catch (StatusRuntimeException e) {
                // Discovery is away: its last word stands.
            }
            freshUntilNanos = System.nanoTime() + FRESH_NANOS;
        }
    }

    private boolean isOld() {
        return System.nanoTime() - freshUntilNanos >= 0;
    }

    /** Like {@link #refresh}, however recent the last answer is. */
    void refreshNow() {
        freshUntilNanos = System.nanoTime();
        refresh();
    }

    /** Asks anew when the last answer is old, and does not wait for it. */
    void refresh() {
        if (isOld()) {
            Thread.ofVirtual().name("mesh-gateway-nodes").start(this::update);
        }
    }
}
