package org.nonos.mesh.gateway.service.proof;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.local.state.CapsuleRequest;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.ProofRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.proof.attached.ProofRequirement;
import org.nonos.mesh.protocol.wire.Decoded;
import reactor.core.publisher.Mono;

/** Checks a request's {@code require} parameter before the request has any effect. */
public record RequirementGuard(LayerCalls layers, ProofPolicy policy) {

    /** How the node may get a proof that it lacks. */
    public enum Lookup {
        /** The request may come with the read-only token, so no other node is asked. */
        NONE,
        /** Other nodes are asked over the circuits of unlisted fetches. */
        UNLISTED,
        /** Other nodes are asked over the circuits of public fetches, because one follows. */
        ANNOUNCED
    }

    /** Completes if nothing is required or the capsule has a proof under one of the names, and fails with a {@link CallFailure} otherwise. */
    public Mono<Void> check(String capsuleId, @Nullable List<String> names, Lookup lookup) {
        if (names == null) {
            return Mono.empty();
        }
        ProofRequirement requirement = parse(names);
        return find(Params.id(capsuleId, "capsule"), lookup)
                .onErrorMap(CallFailure.UNKNOWN_CAPSULE)
                .doOnNext(capsule -> policy.check(capsule, requirement, "The requirement is not met: "))
                .then();
    }

    Mono<CapsuleView> find(ByteString id, Lookup lookup) {
        return lookup == Lookup.NONE
                ? layers.state(
                        StateGrpc.StateStub::capsule,
                        CapsuleRequest.newBuilder().setCapsuleId(id).build(),
                        LayerCalls.PATIENT)
                : layers.state(
                        StateGrpc.StateStub::findProof,
                        ProofRequest.newBuilder()
                                .setCapsuleId(id)
                                .setAnnounced(lookup == Lookup.ANNOUNCED)
                                .build(),
                        LayerCalls.LONG);
    }

    /** An unset variable in a script must not switch the check off, so an empty value is refused. */
    static ProofRequirement parse(List<String> names) {
        if (names.isEmpty()) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUIREMENT, "require is empty; name a key or program, or leave it out.");
        }
        return switch (ProofRequirement.parse(
                names.stream().map(name -> Objects.toString(name, "")).toList())) {
            case Decoded.Ok<ProofRequirement>(ProofRequirement parsed) -> parsed;

            case Decoded.Refused<ProofRequirement>(String _, String detail) ->
                throw CallFailure.badRequest(ErrorCodes.BAD_REQUIREMENT, "require: " + detail + ".");
        };
    }
}
