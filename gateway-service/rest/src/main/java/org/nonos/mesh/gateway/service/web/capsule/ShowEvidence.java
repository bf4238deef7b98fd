package org.nonos.mesh.gateway.service.web.capsule;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.proof.EvidenceGuard;
import org.nonos.mesh.gateway.service.proof.ProofPolicy;
import org.nonos.mesh.gateway.service.proof.RequirementGuard.Lookup;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.state.ReceiptRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Returns the capsule that a receipt names as evidence, but only if its proof is valid and [bound"
                + " to this receipt](../spec/host-runs.md#evidence).")
record ShowEvidence(LayerCalls layers, EvidenceGuard guard, ProofPolicy proofs) {

    @GetMapping("/receipts/{id}/evidence")
    Mono<CapsuleJson> evidence(
            @PathVariable String id,
            @RequestParam(defaultValue = "false") boolean fetch,
            @RequestParam(required = false) @Nullable List<String> require) {
        ReceiptRequest request = ReceiptRequest.newBuilder()
                .setReceiptId(Params.id(id, "receipt"))
                .build();
        return layers.state(StateGrpc.StateStub::receipt, request, LayerCalls.PATIENT)
                .flatMap(receipt -> guard.evidenceOf(receipt, require, fetch ? Lookup.UNLISTED : Lookup.NONE))
                .map(capsule -> CapsuleMapper.of(capsule, proofs));
    }
}
