package org.nonos.mesh.gateway.service.call;

import io.grpc.stub.AbstractStub;
import java.time.Duration;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.gateway.GatewayGrpc;
import org.nonos.mesh.local.gossip.GossipGrpc;
import org.nonos.mesh.local.routing.RoutingGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.shared.LayerStatus;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.local.trust.TrustGrpc;
import org.nonos.mesh.protocol.layer.Layer;
import reactor.core.publisher.Mono;

/** Asks any layer for its status. */
public final class LayerStatuses {

    private LayerStatuses() {}

    public static Mono<LayerStatus> ask(LayerCalls calls, Layer layer, Duration timeout) {
        Empty empty = Empty.getDefaultInstance();
        return switch (layer) {
            case GATEWAY -> calls.gateway(within(timeout, GatewayGrpc.GatewayStub::status), empty);
            case DISCOVERY -> calls.discovery(DiscoveryGrpc.DiscoveryStub::status, empty, timeout);
            case TRUST -> calls.trust(within(timeout, TrustGrpc.TrustStub::status), empty);
            case ROUTING -> calls.routing(within(timeout, RoutingGrpc.RoutingStub::status), empty);
            case GOSSIP -> calls.gossip(GossipGrpc.GossipStub::status, empty, timeout);
            case STATE -> calls.state(StateGrpc.StateStub::status, empty, timeout);
        };
    }

    private static <S extends AbstractStub<S>> LayerCalls.Method<S, Empty, LayerStatus> within(
            Duration timeout, LayerCalls.Method<S, Empty, LayerStatus> method) {
        return (stub, request, answer) -> method.call(stub.withDeadlineAfter(timeout), request, answer);
    }
}
