package org.nonos.mesh.gateway.service.web.capsule;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.proof.ProofPolicy;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.patch.PatchesGrpc;
import org.nonos.mesh.local.state.PageRequest;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Lists the patches that this node knows. The name of each gives its base, and the version its target.")
record ListPatches(LayerCalls layers, ProofPolicy proofs) {
    @GetMapping("/patches")
    Mono<Page<CapsuleJson>> listPatches(
            @RequestParam(defaultValue = "50") int limit, @RequestParam(defaultValue = "") String cursor) {
        PageRequest request =
                Params.page(limit, cursor).toBuilder().setLimit(limit).build();
        return layers.patches(PatchesGrpc.PatchesStub::known, request, LayerCalls.PATIENT)
                .map(answer -> ListCapsules.page(answer, proofs));
    }
}
