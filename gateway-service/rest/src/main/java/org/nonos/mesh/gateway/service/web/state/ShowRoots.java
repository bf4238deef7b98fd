package org.nonos.mesh.gateway.service.web.state;

import org.nonos.mesh.admin.node.RootsJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.StateGrpc;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Returns the Merkle roots of this node's state, and which peers have the same roots.")
final class ShowRoots {

    private final LayerCalls layers;

    ShowRoots(LayerCalls layers) {
        this.layers = layers;
    }

    @GetMapping("/state")
    Mono<RootsJson> roots() {
        return layers.state(StateGrpc.StateStub::roots, Empty.getDefaultInstance(), LayerCalls.QUICK)
                .map(RootsMapper::of);
    }
}
