package org.nonos.mesh.gateway.service.web.receipt;

import org.nonos.mesh.admin.receipt.EncodedJson;
import org.nonos.mesh.admin.receipt.ReceiptJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.state.StateGrpc;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Verifies and stores a receipt from outside the mesh, and sends it to all nodes. If it"
                + " is refused, the status is 409 `receipt-invalid` and the response gives the reason.")
final class ImportReceipt {

    private final LayerCalls layers;

    ImportReceipt(LayerCalls layers) {
        this.layers = layers;
    }

    @PostMapping("/receipts/import")
    @ResponseStatus(HttpStatus.CREATED)
    Mono<ReceiptJson> bring(@RequestBody EncodedJson asked) {
        return layers.state(StateGrpc.StateStub::importReceipt, EncodedMapper.bytes(asked), LayerCalls.LONG)
                .map(ReceiptMapper::of);
    }
}
