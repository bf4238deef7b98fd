package org.nonos.mesh.gateway.service.web.capsule;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.local.state.TransferRequest;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Returns one fetch.")
final class ShowTransfer {

    private final LayerCalls layers;

    ShowTransfer(LayerCalls layers) {
        this.layers = layers;
    }

    @GetMapping("/transfers/{id}")
    Mono<TransferJson> transfer(@PathVariable String id) {
        TransferRequest request =
                TransferRequest.newBuilder().setTransferId(Params.word(id)).build();
        return layers.state(StateGrpc.StateStub::transfer, request, LayerCalls.QUICK)
                .onErrorMap(CallFailure.unknown(
                        ErrorCodes.NO_SUCH_TRANSFER,
                        "This node has no transfer with that id. GET /api/v1/transfers lists the recent ones."))
                .map(TransferMapper::of);
    }
}
