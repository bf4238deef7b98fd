package org.nonos.mesh.gateway.service.web.mesh;

import java.util.List;
import org.nonos.mesh.admin.node.GossipJson;
import org.nonos.mesh.admin.node.GossipLaneJson;
import org.nonos.mesh.admin.node.GossipPeerJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.gossip.GossipGrpc;
import org.nonos.mesh.local.gossip.GossipView;
import org.nonos.mesh.local.shared.Empty;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Returns gossip's lanes and queues, and each peer's delay with its reason.")
record ShowGossip(LayerCalls layers) {
    @GetMapping("/gossip")
    Mono<GossipJson> gossip() {
        return layers.gossip(GossipGrpc.GossipStub::describe, Empty.getDefaultInstance())
                .map(it -> new GossipJson(
                        it.getLanesList().stream().map(ShowGossip::lane).toList(),
                        it.getPeersList().stream().map(ShowGossip::peer).toList(),
                        it.getPendingItems(),
                        it.getQueuedReceipts(),
                        it.getWantedItems()));
    }

    private static GossipLaneJson lane(GossipView.Lane it) {
        return new GossipLaneJson(
                it.getNumber(),
                it.getName(),
                List.copyOf(it.getKindsList()),
                it.getWeight(),
                it.getQueuedBytes(),
                it.getReceived(),
                it.getDuplicates(),
                it.getRefused());
    }

    private static GossipPeerJson peer(GossipView.Peer it) {
        return new GossipPeerJson(
                Params.onion(it.getNodeId()),
                it.getTier(),
                it.getFast(),
                it.getDelayMillis(),
                it.getReason(),
                it.getEager(),
                it.getQueuedBytes(),
                it.getBackoffMillis());
    }
}
