package org.nonos.mesh.gateway.service.web.trust;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.trust.RingJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Paging;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.trust.RingView;
import org.nonos.mesh.local.trust.TrustGrpc;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Lists the rings that this node accepts, on a single page.")
final class ListRings {

    private final LayerCalls layers;

    ListRings(LayerCalls layers) {
        this.layers = layers;
    }

    static RingJson toRing(RingView ring) {
        return new RingJson(
                Params.hex(ring.getRoot()),
                ring.getEpoch(),
                ring.getMembersCount(),
                ring.getCold(),
                ring.getChosen(),
                ring.getThresholdThousandths() / 1000.0,
                ring.getProposersList().stream().map(Params::onion).toList());
    }

    @GetMapping("/rings")
    Mono<Page<RingJson>> rings() {
        return layers.trust(TrustGrpc.TrustStub::rings, Empty.getDefaultInstance())
                .map(answer -> Paging.of(
                        answer.getRingsList().stream().map(ListRings::toRing).toList()));
    }
}
