package org.nonos.mesh.gateway.service.web.capsule;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.proof.ProofPolicy;
import org.nonos.mesh.gateway.service.proof.RequirementGuard;
import org.nonos.mesh.gateway.service.proof.RequirementGuard.Lookup;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.state.CapsuleRequest;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.StateGrpc;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Returns one capsule.")
final class ShowCapsule {

    private final LayerCalls layers;
    private final ProofPolicy proofs;
    private final RequirementGuard guard;

    ShowCapsule(LayerCalls layers, ProofPolicy proofs, RequirementGuard guard) {
        this.guard = guard;
        this.proofs = proofs;
        this.layers = layers;
    }

    @GetMapping("/capsules/{id}")
    Mono<CapsuleJson> one(
            @PathVariable String id,
            @RequestParam(defaultValue = "false") boolean fetch,
            @RequestParam(required = false) @Nullable List<String> require) {
        return guard.check(id, require, fetch ? Lookup.UNLISTED : Lookup.NONE)
                .then(find(
                        layers,
                        CapsuleRequest.newBuilder()
                                .setCapsuleId(Params.id(id, "capsule"))
                                .setLookUp(fetch)
                                .build()))
                .map(capsule -> CapsuleMapper.of(capsule, proofs));
    }

    static Mono<CapsuleView> find(LayerCalls layers, CapsuleRequest request) {
        return layers.state(StateGrpc.StateStub::capsule, request, LayerCalls.PATIENT)
                .onErrorMap(CallFailure.UNKNOWN_CAPSULE);
    }
}
