package org.nonos.mesh.gateway.service.web.capsule;

import java.util.Map;
import java.util.concurrent.Semaphore;
import org.nonos.mesh.admin.capsule.CheckedProofJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.proof.ProofPolicy;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.gateway.service.web.FormBodies;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        form = ProofFields.class,
        summary = "Reads and verifies a prover's files, and stores nothing. The body is a multipart form of up to"
                + " 512 KiB. Give the answer's `encoded` to an upload as `proof`.")
final class CheckProof {

    private static final int MAX_BYTES = 512 * 1024;
    private static final int MAX_REQUESTS = 8;
    private static final String TOO_LONG =
            "The form may have at most 512 KiB, and a Groth16 proof and its verifying key need only a few. Send no STARK proof or proving key,"
                    + " and replace a journal that is the content with its hash in the field sha256.";

    private final ProofPolicy policy;
    private final Semaphore requests = new Semaphore(MAX_REQUESTS);

    CheckProof(ProofPolicy policy) {
        this.policy = policy;
    }

    @PostMapping(path = "/proofs", consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    Mono<CheckedProofJson> check(ServerHttpRequest request) {
        return FormBodies.read(request, ProofFields.class, MAX_BYTES, TOO_LONG)
                .flatMap(form -> Blocking.call(() -> inTurn(form)));
    }

    /** Parsed JSON takes many times the room of its text, so one form is read at a time. */
    private CheckedProofJson inTurn(Map<String, byte[]> form) {
        if (!requests.tryAcquire()) {
            throw CallFailure.busy("The node is already checking " + MAX_REQUESTS + " proofs. Try again in a moment.");
        }
        try {
            synchronized (this) {
                ProofFields fields = ProofFields.of(form);
                return policy.read(fields.source(), fields.contentHash());
            }
        } finally {
            requests.release();
        }
    }
}
