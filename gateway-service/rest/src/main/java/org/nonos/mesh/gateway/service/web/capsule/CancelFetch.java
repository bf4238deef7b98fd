package org.nonos.mesh.gateway.service.web.capsule;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.state.CapsuleRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Cancels the fetch. Data that has already arrived is kept for the next fetch.")
final class CancelFetch {

    private final LayerCalls layers;

    CancelFetch(LayerCalls layers) {
        this.layers = layers;
    }

    @DeleteMapping("/capsules/{id}/fetch")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> cancelFetch(@PathVariable String id) {
        return layers.state(
                        StateGrpc.StateStub::cancelFetch,
                        CapsuleRequest.newBuilder()
                                .setCapsuleId(Params.id(id, "capsule"))
                                .build(),
                        LayerCalls.LONG)
                .onErrorMap(CallFailure.unknown(
                        ErrorCodes.NO_SUCH_TRANSFER,
                        "This capsule is not being fetched, so there is nothing to cancel."))
                .then();
    }
}
