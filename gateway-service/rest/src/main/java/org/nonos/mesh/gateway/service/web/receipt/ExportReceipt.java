package org.nonos.mesh.gateway.service.web.receipt;

import org.nonos.mesh.admin.receipt.EncodedJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.state.ReceiptRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Returns a stored receipt with its ring, which `mesh receipt verify` can check without a node.")
record ExportReceipt(LayerCalls layers) {
    @GetMapping("/receipts/{id}/export")
    Mono<EncodedJson> exportReceipt(@PathVariable String id) {
        return layers.state(
                        StateGrpc.StateStub::exportReceipt,
                        ReceiptRequest.newBuilder()
                                .setReceiptId(Params.id(id, "receipt"))
                                .build(),
                        LayerCalls.LONG)
                .map(export -> new EncodedJson(Params.hex(export.getEncoded())));
    }
}
