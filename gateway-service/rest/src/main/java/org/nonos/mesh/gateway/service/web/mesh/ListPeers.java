package org.nonos.mesh.gateway.service.web.mesh;

import java.util.List;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.peer.PeerJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Paging;
import org.nonos.mesh.gateway.service.web.SharedAnswer;
import org.nonos.mesh.gateway.service.web.ThisNode;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Lists the nodes that this node is connected to or knows of.")
final class ListPeers {

    private final SharedAnswer<List<PeerJson>> knownPeers;

    ListPeers(LayerCalls layers, ThisNode self) {
        // While discovery is down, the linked nodes are all that this node knows.
        this.knownPeers = MeshSnapshot.peers(
                layers, self, failure -> CallFailure.of(failure).code().equals(ErrorCodes.LAYER_UNAVAILABLE));
    }

    @GetMapping("/peers")
    Mono<Page<PeerJson>> peers(
            @RequestParam(defaultValue = "50") int limit, @RequestParam(defaultValue = "") String cursor) {
        String after = Params.nodeCursor(cursor);
        return knownPeers.get().map(all -> Paging.of(all, PeerJson::onionAddress, limit, after));
    }
}
