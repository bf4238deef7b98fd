package org.nonos.mesh.gateway.service.web.mesh;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.peer.CircuitJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.routing.RoutingGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Lists the circuits that start at this node, on a single page. The list is complete"
                + " unless a limit is given.")
final class ListCircuits {

    private final LayerCalls layers;

    ListCircuits(LayerCalls layers) {
        this.layers = layers;
    }

    @GetMapping("/circuits")
    Mono<Page<CircuitJson>> circuits(@RequestParam(required = false) @Nullable Integer limit) {
        int most = limit == null ? Integer.MAX_VALUE : Params.limit(limit);
        return layers.routing(RoutingGrpc.RoutingStub::circuits, Empty.getDefaultInstance())
                .map(answer -> {
                    List<CircuitJson> page = answer.getCircuitsList().stream()
                            .limit(most)
                            .map(CircuitMapper::of)
                            .toList();
                    return new Page<>(page, null, answer.getCircuitsCount());
                });
    }
}
