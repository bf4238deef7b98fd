package org.nonos.mesh.gateway.service.web.capsule;

import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.state.PinRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Allows the capsule to be evicted again.")
final class UnpinCapsule {

    private final LayerCalls layers;

    UnpinCapsule(LayerCalls layers) {
        this.layers = layers;
    }

    @DeleteMapping("/capsules/{id}/pin")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> unpinCapsule(@PathVariable String id) {
        return layers.state(
                        StateGrpc.StateStub::pin,
                        PinRequest.newBuilder()
                                .setCapsuleId(Params.id(id, "capsule"))
                                .build(),
                        LayerCalls.LONG)
                .onErrorMap(CallFailure.UNKNOWN_CAPSULE)
                .then();
    }
}
