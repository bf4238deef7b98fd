package org.nonos.mesh.gateway.service.web.capsule;

import org.nonos.mesh.admin.capsule.CheckedProofJson;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        form = ProofFields.class,
        summary = "Works like `POST /proofs`, and is allowed for the label's publish token.")
record CheckReleaseProof(CheckProof proofs) {

    /** The label only decides which publish token is admitted. */
    @PostMapping(path = "/rollouts/{name}/proofs", consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    Mono<CheckedProofJson> check(@PathVariable String name, ServerHttpRequest request) {
        return proofs.check(request);
    }
}
