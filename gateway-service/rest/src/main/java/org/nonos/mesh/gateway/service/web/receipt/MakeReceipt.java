package org.nonos.mesh.gateway.service.web.receipt;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.receipt.MadeReceiptJson;
import org.nonos.mesh.admin.receipt.NewReceiptJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.feature.ReceiptCheck;
import org.nonos.mesh.gateway.service.proof.EvidenceGuard;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.local.state.MadeReceipt;
import org.nonos.mesh.local.state.MakeReceiptRequest;
import org.nonos.mesh.local.state.RunEvidence;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Creates a receipt for [something that this node did](../spec/proofs.md#what-an-honest-node-attests). It is anonymous if the node is in a"
                        + " ring, except that a receipt for publishing its own capsule, or one with evidence, names the node. A receipt"
                        + " that cannot be anonymous just now is refused with 429 and `Retry-After`, unless `anonymous` is false. The"
                        + " response comes once the receipt is on disk, and the receipt is then sent to all nodes.")
final class MakeReceipt {

    private static final double MICROS_PER_MILLI = 1_000;

    private final LayerCalls layers;
    private final List<ReceiptCheck> checks;
    private final EvidenceGuard evidence;

    MakeReceipt(LayerCalls layers, List<ReceiptCheck> checks, EvidenceGuard evidence) {
        this.evidence = evidence;
        this.checks = checks;
        this.layers = layers;
    }

    static MadeReceiptJson toMadeReceipt(MadeReceipt made) {
        return new MadeReceiptJson(ReceiptMapper.of(made.getReceipt()), made.getProvingMicros() / MICROS_PER_MILLI);
    }

    @PostMapping("/receipts")
    @ResponseStatus(HttpStatus.CREATED)
    Mono<MadeReceiptJson> make(@RequestBody NewReceiptJson asked) {
        MakeReceiptRequest.Builder request = MakeReceiptRequest.newBuilder()
                .setCapsuleId(Params.id(Objects.requireNonNullElse(asked.capsuleId(), ""), "capsule"))
                .setKind(Objects.requireNonNullElse(asked.kind(), ""));
        Optional.ofNullable(asked.anonymous()).ifPresent(request::setAnonymous);
        Bytes32 capsule = Bytes32.of(request.getCapsuleId().toByteArray());
        Mono<MakeReceiptRequest> complete = withEvidence(request, asked, capsule);
        return Blocking.run(() -> checks.forEach(check -> check.require(request.getKind(), capsule)))
                .then(complete)
                .flatMap(it -> layers.state(StateGrpc.StateStub::makeReceipt, it, LayerCalls.LONG))
                .onErrorMap(CallFailure.UNKNOWN_CAPSULE)
                .map(MakeReceipt::toMadeReceipt);
    }

    private Mono<MakeReceiptRequest> withEvidence(
            MakeReceiptRequest.Builder request, NewReceiptJson asked, Bytes32 capsule) {
        String evidenceId = asked.evidenceId();
        if (evidenceId == null) {
            return Mono.just(request.build());
        }
        if (!request.getKind().equals(ReceiptKind.HOST_RUN.id()) || request.getAnonymous()) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    "Only a receipt of the kind host-run can have evidence. It cannot be anonymous, because the evidence names this node.");
        }
        ByteString id = Params.id(evidenceId, "capsule");
        return evidence.ownStatementIn(id, capsule)
                .map(statement -> request.setEvidence(
                                RunEvidence.newBuilder().setCapsuleId(id).setCycle(statement.cycle()))
                        .build());
    }
}
