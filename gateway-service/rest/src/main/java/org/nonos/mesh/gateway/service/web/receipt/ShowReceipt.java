package org.nonos.mesh.gateway.service.web.receipt;

import org.nonos.mesh.admin.receipt.ReceiptJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.state.ReceiptRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Returns one receipt, with an explanation of what it proves and what it does not.")
final class ShowReceipt {

    private final LayerCalls layers;

    ShowReceipt(LayerCalls layers) {
        this.layers = layers;
    }

    @GetMapping("/receipts/{id}")
    Mono<ReceiptJson> receipt(@PathVariable String id) {
        ReceiptRequest request = ReceiptRequest.newBuilder()
                .setReceiptId(Params.id(id, "receipt"))
                .build();
        return layers.state(StateGrpc.StateStub::receipt, request, LayerCalls.PATIENT)
                .map(ReceiptMapper::of);
    }
}
