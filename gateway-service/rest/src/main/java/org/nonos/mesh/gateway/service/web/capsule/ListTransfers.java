package org.nonos.mesh.gateway.service.web.capsule;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Paging;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Lists the fetches, newest first.")
final class ListTransfers {

    private final LayerCalls layers;

    ListTransfers(LayerCalls layers) {
        this.layers = layers;
    }

    @GetMapping("/transfers")
    Mono<Page<TransferJson>> transfers(
            @RequestParam(defaultValue = "50") int limit, @RequestParam(defaultValue = "") String cursor) {
        String after = TransferListing.cursor(cursor);
        return TransferListing.all(layers)
                .map(newestFirst -> Paging.of(newestFirst, TransferListing::byAge, limit, after));
    }
}
