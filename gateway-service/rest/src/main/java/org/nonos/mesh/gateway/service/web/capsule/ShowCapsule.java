package org.nonos.mesh.gateway.service.web.capsule;

import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.state.CapsuleRequest;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.StateGrpc;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "one capsule. With `fetch=true` (admin token), storers are asked for a manifest that the node lacks")
final class ShowCapsule {

    private final LayerCalls layers;

    ShowCapsule(LayerCalls layers) {
        this.layers = layers;
    }

    @GetMapping("/capsules/{id}")
    Mono<CapsuleJson> one(@PathVariable String id, @RequestParam(defaultValue = "false") boolean fetch) {
        return find(
                        layers,
                        CapsuleRequest.newBuilder()
                                .setCapsuleId(Params.id(id, "capsule"))
                                .setLookUp(fetch)
                                .build())
                .map(CapsuleMapper::of);
    }

    static Mono<CapsuleView> find(LayerCalls layers, CapsuleRequest request) {
        return layers.state(StateGrpc.StateStub::capsule, request, LayerCalls.PATIENT)
                .onErrorMap(CallFailure.UNKNOWN_CAPSULE);
    }
}
