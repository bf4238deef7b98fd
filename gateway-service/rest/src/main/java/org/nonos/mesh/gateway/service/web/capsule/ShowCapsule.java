package org.nonos.mesh.gateway.service.web.capsule;

import com.google.protobuf.ByteString;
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
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "one capsule")
final class ShowCapsule {

    private final LayerCalls layers;

    ShowCapsule(LayerCalls layers) {
        this.layers = layers;
    }

    @GetMapping("/capsules/{id}")
    Mono<CapsuleJson> one(@PathVariable String id) {
        return find(layers, Params.id(id, "capsule")).map(CapsuleMapper::of);
    }

    static Mono<CapsuleView> find(LayerCalls layers, ByteString capsuleId) {
        CapsuleRequest request =
                CapsuleRequest.newBuilder().setCapsuleId(capsuleId).build();
        return layers.state(StateGrpc.StateStub::capsule, request, LayerCalls.PATIENT)
                .onErrorMap(CallFailure.UNKNOWN_CAPSULE);
    }
}
