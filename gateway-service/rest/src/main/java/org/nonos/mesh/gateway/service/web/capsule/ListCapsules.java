package org.nonos.mesh.gateway.service.web.capsule;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.proof.ProofPolicy;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Paging;
import org.nonos.mesh.local.state.CapsulesResponse;
import org.nonos.mesh.local.state.PageRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Lists the capsules that this node knows, without patches.")
final class ListCapsules {

    private final LayerCalls layers;
    private final ProofPolicy proofs;

    ListCapsules(LayerCalls layers, ProofPolicy proofs) {
        this.proofs = proofs;
        this.layers = layers;
    }

    @GetMapping("/capsules")
    Mono<Page<CapsuleJson>> list(
            @RequestParam(defaultValue = "50") int limit, @RequestParam(defaultValue = "") String cursor) {
        PageRequest request = Params.page(limit, cursor);
        return layers.state(StateGrpc.StateStub::capsules, request, LayerCalls.PATIENT)
                .map(answer -> page(answer, limit, proofs));
    }

    static Page<CapsuleJson> page(CapsulesResponse answer, int limit, ProofPolicy proofs) {
        return Paging.first(
                answer.getCapsulesList().stream()
                        .map(capsule -> CapsuleMapper.of(capsule, proofs))
                        .toList(),
                CapsuleJson::capsuleId,
                limit,
                answer.getTotal());
    }
}
