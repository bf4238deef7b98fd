package org.nonos.mesh.gateway.service.web.fee;

import org.nonos.mesh.admin.fee.BillJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.fees.FeesGrpc;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Pays a peer's bill through the wallet program, regardless of the daily limit. `GET"
                + " /fees` shows the result.")
final class PayBill {

    private final LayerCalls layers;

    PayBill(LayerCalls layers) {
        this.layers = layers;
    }

    @PostMapping("/fees/bills/{id}/payment")
    @ResponseStatus(HttpStatus.ACCEPTED)
    Mono<BillJson> pay(@PathVariable String id) {
        return Bills.answer(layers.fees(FeesGrpc.FeesStub::payBill, Bills.named(id), LayerCalls.LONG));
    }
}
