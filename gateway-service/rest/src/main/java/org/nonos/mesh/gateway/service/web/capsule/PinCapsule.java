package org.nonos.mesh.gateway.service.web.capsule;

import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.state.PinRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Protects a stored capsule from eviction.")
final class PinCapsule {

    private final LayerCalls layers;

    PinCapsule(LayerCalls layers) {
        this.layers = layers;
    }

    @PutMapping("/capsules/{id}/pin")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> pinCapsule(@PathVariable String id) {
        return layers.state(
                        StateGrpc.StateStub::pin,
                        PinRequest.newBuilder()
                                .setPinned(true)
                                .setCapsuleId(Params.id(id, "capsule"))
                                .build(),
                        LayerCalls.LONG)
                .onErrorMap(CallFailure.UNKNOWN_CAPSULE)
                .then();
    }
}
