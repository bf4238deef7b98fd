package org.nonos.mesh.gateway.service.web.capsule;

import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.proof.ProofPolicy;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.state.CapsuleRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Tells all holders to stop serving a capsule that this node has published, and its patches. That cannot be undone, and copies that others have stay with them.")
record WithdrawCapsule(LayerCalls layers, ProofPolicy proofs) {

    @PostMapping("/capsules/{id}/withdraw")
    Mono<CapsuleJson> withdrawCapsule(@PathVariable String id) {
        CapsuleRequest request = CapsuleRequest.newBuilder()
                .setCapsuleId(Params.id(id, "capsule"))
                .build();
        return layers.state(StateGrpc.StateStub::withdraw, request, LayerCalls.LONG)
                .onErrorMap(CallFailure.UNKNOWN_CAPSULE)
                .map(capsule -> CapsuleMapper.of(capsule, proofs));
    }
}
