package org.nonos.mesh.gateway.service.web.mesh;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.peer.PeerJson;
import org.nonos.mesh.admin.trust.TrustJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.link.BanStore;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Paging;
import org.nonos.mesh.gateway.service.web.SharedAnswer;
import org.nonos.mesh.gateway.service.web.ThisNode;
import org.nonos.mesh.gateway.service.web.trust.TrustMapper;
import org.nonos.mesh.protocol.identity.NodeId;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Lists the nodes that this node is connected to, knows of or has banned.")
final class ListPeers {

    private static final int PING_WAIT_MILLIS = 500;
    private static final TrustJson BANNED = new TrustJson("distrusted", 0, 0, true, 0);

    private final SharedAnswer<List<PeerJson>> knownPeers;
    private final Links links;
    private final BanStore bans;

    ListPeers(LayerCalls layers, ThisNode self, Links links, BanStore bans) {
        this.links = links;
        this.bans = bans;
        // While discovery is down, the linked nodes are all that this node knows.
        this.knownPeers = MeshSnapshot.peers(
                layers, self, failure -> CallFailure.of(failure).code().equals(ErrorCodes.LAYER_UNAVAILABLE));
    }

    @GetMapping("/peers")
    Mono<Page<PeerJson>> peers(
            @RequestParam(defaultValue = "50") int limit, @RequestParam(defaultValue = "") String cursor) {
        String after = Params.nodeCursor(cursor);
        return Mono.fromFuture(() -> links.measureRoundTrips(PING_WAIT_MILLIS))
                .then(knownPeers.get())
                .map(known -> Paging.of(withBanned(known), PeerJson::onionAddress, limit, after));
    }

    /** Discovery soon forgets a node that cannot link, and the trust layer may be down. */
    private List<PeerJson> withBanned(List<PeerJson> known) {
        Map<String, PeerJson> all = new TreeMap<>();
        known.forEach(peer -> all.put(peer.onionAddress(), peer));
        for (NodeId node : bans.all()) {
            String onion = node.onionAddress().text();
            PeerJson peer = all.getOrDefault(onion, PeerMapper.known(onion, List.of(), "", 0, TrustMapper.UNKNOWN));
            all.put(
                    onion,
                    peer.trust().banned()
                            ? peer
                            : PeerMapper.known(onion, peer.endpoints(), peer.channel(), peer.heardAtMillis(), BANNED));
        }
        return List.copyOf(all.values());
    }
}
