package org.nonos.mesh.gateway.service.web.mesh;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.peer.PeerJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Paging;
import org.nonos.mesh.gateway.service.web.ThisNode;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Lists the nodes that this node is connected to or knows of.")
final class ListPeers {

    private final LayerCalls layers;
    private final ThisNode self;

    ListPeers(LayerCalls layers, ThisNode self) {
        this.layers = layers;
        this.self = self;
    }

    @GetMapping("/peers")
    Mono<Page<PeerJson>> peers(
            @RequestParam(defaultValue = "50") int limit, @RequestParam(defaultValue = "") String cursor) {
        String after = Params.nodeCursor(cursor);
        return MeshSnapshot.peers(layers, self).map(all -> Paging.of(all, PeerJson::onionAddress, limit, after));
    }
}
