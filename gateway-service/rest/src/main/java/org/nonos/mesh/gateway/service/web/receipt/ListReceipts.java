package org.nonos.mesh.gateway.service.web.receipt;

import com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.receipt.ReceiptJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Paging;
import org.nonos.mesh.local.state.PageRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Lists the receipts that this node has stored, or only those about one capsule.")
final class ListReceipts {

    private final LayerCalls layers;

    ListReceipts(LayerCalls layers) {
        this.layers = layers;
    }

    @GetMapping("/receipts")
    Mono<Page<ReceiptJson>> receipts(
            @RequestParam(defaultValue = "50") int limit,
            @RequestParam(defaultValue = "") String cursor,
            @RequestParam(required = false) @Nullable String capsule) {
        PageRequest request = Params.page(limit, cursor).toBuilder()
                .setCapsuleId(capsule == null ? ByteString.EMPTY : Params.id(capsule, "capsule"))
                .build();
        return layers.state(StateGrpc.StateStub::receipts, request, LayerCalls.PATIENT)
                .map(answer -> Paging.first(
                        answer.getReceiptsList().stream().map(ReceiptMapper::of).toList(),
                        ReceiptJson::receiptId,
                        limit,
                        answer.getTotal()));
    }
}
