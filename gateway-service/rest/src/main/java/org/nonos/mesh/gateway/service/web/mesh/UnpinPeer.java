package org.nonos.mesh.gateway.service.web.mesh;

import com.google.protobuf.ByteString;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.key.PinStore;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.local.routing.RoutingGrpc;
import org.nonos.mesh.local.routing.UnpinRelayRequest;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Forgets the post-quantum key of a node, which may then connect and relay with another one.")
record UnpinPeer(PinStore store, LayerCalls layers) {
    @DeleteMapping("/pins/{node}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> unpinPeer(@PathVariable String node) {
        return Blocking.run(() -> {
                    store.table().unpin(Params.node(node));
                    store.flush();
                })
                .then(Mono.defer(() -> layers.routing(
                        RoutingGrpc.RoutingStub::unpin,
                        UnpinRelayRequest.newBuilder()
                                .setNodeId(ByteString.copyFrom(Params.node(node).toArray()))
                                .build())))
                .then();
    }
}
