package org.nonos.mesh.gateway.service.web.capsule;

import com.google.protobuf.ByteString;
import org.nonos.mesh.admin.capsule.ExportedProofJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.proof.ProofPolicy;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.local.state.CapsuleRequest;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.ProofRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Returns the capsule's proof as the three files that snarkjs verifies.")
record ExportProof(LayerCalls layers, ProofPolicy proofs) {

    @GetMapping("/capsules/{id}/proof")
    Mono<ExportedProofJson> export(@PathVariable String id, @RequestParam(defaultValue = "false") boolean fetch) {
        ByteString capsule = Params.id(id, "capsule");
        Mono<CapsuleView> found = fetch
                ? layers.state(
                                StateGrpc.StateStub::findProof,
                                ProofRequest.newBuilder().setCapsuleId(capsule).build(),
                                LayerCalls.LONG)
                        .onErrorMap(CallFailure.UNKNOWN_CAPSULE)
                : ShowCapsule.find(
                        layers,
                        CapsuleRequest.newBuilder().setCapsuleId(capsule).build());
        return found.flatMap(view -> Blocking.call(() -> proofs.export(view)));
    }
}
