package org.nonos.mesh.gateway.service.web.receipt;

import org.nonos.mesh.admin.receipt.VerificationJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.gossip.GossipGrpc;
import org.nonos.mesh.local.gossip.VerificationRequest;
import org.nonos.mesh.local.gossip.VerificationView;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Returns how gossip verified the receipt on this node. The node remembers this for the"
                + " last 256 valid and the last 256 refused receipts.")
final class ShowVerification {

    private static final double MICROS_PER_MILLI = 1_000;

    private final LayerCalls layers;

    ShowVerification(LayerCalls layers) {
        this.layers = layers;
    }

    static VerificationJson toVerification(VerificationView verification) {
        return new VerificationJson(
                Params.hex(verification.getReceiptId()),
                verification.getSystem(),
                verification.getStanding(),
                verification.getVerdict(),
                verification.getVerifiedAtMillis(),
                verification.getBatchMicros() / MICROS_PER_MILLI,
                verification.getBatchItems());
    }

    @GetMapping("/receipts/{id}/verification")
    Mono<VerificationJson> verification(@PathVariable String id) {
        VerificationRequest request = VerificationRequest.newBuilder()
                .setReceiptId(Params.id(id, "receipt"))
                .build();
        return layers.gossip(GossipGrpc.GossipStub::verification, request).map(ShowVerification::toVerification);
    }
}
