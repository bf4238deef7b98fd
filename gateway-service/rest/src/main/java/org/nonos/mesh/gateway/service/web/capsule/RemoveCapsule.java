package org.nonos.mesh.gateway.service.web.capsule;

import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.state.CapsuleRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Deletes this node's copy, even if it is the only one. The status is 409 `in-use` while the"
                + " capsule is pinned, being fetched, or needed by a follow or a label.")
final class RemoveCapsule {

    private final LayerCalls layers;

    RemoveCapsule(LayerCalls layers) {
        this.layers = layers;
    }

    @DeleteMapping("/capsules/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> removeCapsule(@PathVariable String id, @RequestParam(defaultValue = "false") boolean force) {
        return layers.state(
                        StateGrpc.StateStub::removeCapsule,
                        CapsuleRequest.newBuilder()
                                .setCapsuleId(Params.id(id, "capsule"))
                                .setForce(force)
                                .build(),
                        LayerCalls.LONG)
                .onErrorMap(CallFailure.UNKNOWN_CAPSULE)
                .then();
    }
}
