package org.nonos.mesh.gateway.service.web.trust;

import java.util.List;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Page;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.trust.RingView;
import org.nonos.mesh.local.trust.TrustGrpc;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "the rings that this node accepts, on one page")
final class ListRings {

    private final LayerCalls layers;

    ListRings(LayerCalls layers) {
        this.layers = layers;
    }

    /**
     * A ring of proof keys.
     *
     * @param root 64 hexadecimal digits
     * @param members how many
     * @param cold not yet backed by trust
     * @param chosen this node proves with it
     * @param threshold the score that each member had in the proposer's view; 0 if it did not trust them all
     * @param proposers onion addresses
     */
    record RingJson(
            String root,
            long epoch,
            int members,
            boolean cold,
            boolean chosen,
            double threshold,
            List<String> proposers) {
        static RingJson of(RingView ring) {
            return new RingJson(
                    Params.hex(ring.getRoot()),
                    ring.getEpoch(),
                    ring.getMembersCount(),
                    ring.getCold(),
                    ring.getChosen(),
                    ring.getThresholdThousandths() / 1000.0,
                    ring.getProposersList().stream().map(Params::onion).toList());
        }
    }

    @GetMapping("/rings")
    Mono<Page<RingJson>> rings() {
        return layers.trust(TrustGrpc.TrustStub::rings, Empty.getDefaultInstance())
                .map(answer ->
                        Page.of(answer.getRingsList().stream().map(RingJson::of).toList()));
    }
}
