package org.nonos.mesh.gateway.service.web.mesh;

import java.util.List;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.peer.PeerJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.link.BanStore;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Paging;
import org.nonos.mesh.gateway.service.web.SharedAnswer;
import org.nonos.mesh.gateway.service.web.ThisNode;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Lists the nodes that this node is connected to, knows of or has banned.")
final class ListPeers {

    private static final int PING_WAIT_MILLIS = 500;

    private final SharedAnswer<List<PeerJson>> knownPeers;
    private final Links links;

    ListPeers(LayerCalls layers, ThisNode self, Links links, BanStore bans) {
        this.links = links;
        // While discovery is down, the linked nodes are all that this node knows.
        this.knownPeers = MeshSnapshot.peers(
                layers, self, bans, failure -> CallFailure.of(failure).code().equals(ErrorCodes.LAYER_UNAVAILABLE));
    }

    @GetMapping("/peers")
    Mono<Page<PeerJson>> peers(
            @RequestParam(defaultValue = "50") int limit, @RequestParam(defaultValue = "") String cursor) {
        String after = Params.nodeCursor(cursor);
        // The first page has refreshed the round trips for those that follow.
        Mono<?> measured =
                after.isEmpty() ? Mono.fromFuture(() -> links.measureRoundTrips(PING_WAIT_MILLIS)) : Mono.empty();
        return measured.then(knownPeers.get()).map(known -> Paging.of(known, PeerJson::onionAddress, limit, after));
    }
}
