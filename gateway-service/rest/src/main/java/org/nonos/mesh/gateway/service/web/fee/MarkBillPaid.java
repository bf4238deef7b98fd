package org.nonos.mesh.gateway.service.web.fee;

import org.nonos.mesh.admin.fee.BillJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.fees.FeesGrpc;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Records that one of this node's bills was paid in some other way. Its units are"
                + " permanently deducted from what the peer owes.")
final class MarkBillPaid {

    private final LayerCalls layers;

    MarkBillPaid(LayerCalls layers) {
        this.layers = layers;
    }

    @PutMapping("/fees/bills/{id}/paid")
    Mono<BillJson> markPaid(@PathVariable String id) {
        return Bills.answer(layers.fees(FeesGrpc.FeesStub::markPaid, Bills.named(id), LayerCalls.LONG));
    }
}
