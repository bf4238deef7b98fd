package org.nonos.mesh.gateway.service.proof;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.capsule.AttachedProofJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.proof.RequirementGuard.Lookup;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.ContentRequest;
import org.nonos.mesh.local.state.ReceiptView;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.proof.RealmTag;
import org.nonos.mesh.proof.attached.ProofRequirement;
import org.nonos.mesh.proof.receipt.RunStatement;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import reactor.core.publisher.Mono;

/** Checks that the capsule which a receipt or an operator event names has a valid proof, and begins with the statement of that very payload. */
public record EvidenceGuard(RequirementGuard requirements, RealmTag realm, NodeId self) {

    public RunStatement statement(Bytes32 capsule, long cycle) {
        return new RunStatement(realm, self, capsule, cycle);
    }

    /** Returns the statement with which a capsule begins that this node is to name in a receipt. It fails with a {@link CallFailure}. */
    public Mono<RunStatement> ownStatementIn(ByteString evidenceId, Bytes32 capsule) {
        return find(evidenceId, Lookup.NONE)
                .doOnNext(this::provedHash)
                .flatMap(this::beginning)
                .map(content -> RunStatement.leading(content, realm, self, capsule)
                        .orElseThrow(() -> unproven(
                                "The evidence does not begin with this node's statement about this capsule.")));
    }

    /**
     * Returns the evidence of a verified receipt, and fails with a {@link CallFailure} unless it is bound to that receipt.
     *
     * @param names are those of which the proof must have one; without any, every valid proof is accepted
     */
    public Mono<CapsuleView> evidenceOf(ReceiptView receipt, @Nullable List<String> names, Lookup lookup) {
        if (receipt.getEvidenceId().isEmpty() || receipt.getProver().isEmpty()) {
            return Mono.error(unproven("The receipt names no evidence."));
        }
        RunStatement expected = new RunStatement(
                realm,
                NodeId.of(receipt.getProver().toByteArray()),
                Bytes32.of(receipt.getCapsuleId().toByteArray()),
                receipt.getCycle());
        return bound(receipt.getEvidenceId(), expected.text(), names, lookup);
    }

    /** Returns the capsule, and fails with a {@link CallFailure} unless it has such a proof and begins with the statement. */
    Mono<CapsuleView> bound(ByteString capsuleId, String statement, @Nullable List<String> names, Lookup lookup) {
        Optional<ProofRequirement> requirement = Optional.ofNullable(names).map(RequirementGuard::parse);
        return find(capsuleId, lookup).flatMap(evidence -> {
            requirement.ifPresent(it -> requirements.policy().check(evidence, it, "The requirement is not met: "));
            return beginsWith(evidence, statement.getBytes(US_ASCII))
                    .filter(Boolean::booleanValue)
                    .map(_ -> evidence)
                    .switchIfEmpty(
                            Mono.error(
                                    () -> unproven(
                                            "The evidence does not begin with this receipt's statement, so it proves nothing about this receipt.")));
        });
    }

    /** Evidence that consists of the statement alone is checked by its hash, so it need not be fetched. */
    private Mono<Boolean> beginsWith(CapsuleView evidence, byte[] statement) {
        String hash = provedHash(evidence);
        return evidence.getLength() <= statement.length
                ? Mono.just(hash.equals(Hashes.sha256(statement).hex()))
                : beginning(evidence)
                        .map(content -> ByteString.copyFrom(content).startsWith(ByteString.copyFrom(statement)));
    }

    private Mono<CapsuleView> find(ByteString id, Lookup lookup) {
        return requirements
                .find(id, lookup)
                .onErrorMap(
                        CallFailure.unknown(
                                ErrorCodes.NO_SUCH_CAPSULE,
                                "This node does not know the evidence's capsule. Try again after its announcement has arrived."));
    }

    /** The state layer holds a capsule only after it has compared this hash with the content. */
    private String provedHash(CapsuleView evidence) {
        AttachedProofJson proof = requirements.policy().describe(evidence);
        if (proof == null) {
            throw unproven("The evidence carries no proof.");
        }
        if (proof.knownState() == AttachedProofJson.State.MISSING) {
            throw CallFailure.conflict(
                    ErrorCodes.PROOF_UNAVAILABLE,
                    "The evidence's proof has not reached this node. Try again when a holder is online.");
        }
        return Optional.ofNullable(proof.contentHash())
                .orElseThrow(() -> unproven("The evidence's proof is refused: " + proof.problem() + "."));
    }

    private Mono<byte[]> beginning(CapsuleView evidence) {
        if (!evidence.getHeld()) {
            return Mono.error(CallFailure.conflict(
                    ErrorCodes.CAPSULE_NOT_HELD,
                    "This node must read the evidence to check it. Fetch the capsule "
                            + Params.hex(evidence.getCapsuleId()) + " first."));
        }
        ContentRequest request = ContentRequest.newBuilder()
                .setCapsuleId(evidence.getCapsuleId())
                .setMaxBytes(RunStatement.MAX_BYTES)
                .build();
        // These bytes lie within the first chunk, so they come in one part.
        return requirements
                .layers()
                .state(StateGrpc.StateStub::content, request, LayerCalls.PATIENT)
                .map(part -> part.getData().toByteArray());
    }

    private static CallFailure unproven(String sentence) {
        return new CallFailure(CallFailure.Kind.UNPROCESSABLE, ErrorCodes.PROOF_REQUIRED, sentence);
    }
}
