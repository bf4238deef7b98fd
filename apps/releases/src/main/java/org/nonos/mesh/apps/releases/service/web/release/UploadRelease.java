package org.nonos.mesh.apps.releases.service.web.release;

import com.google.protobuf.ByteString;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.capsule.PublishedJson;
import org.nonos.mesh.admin.receipt.ReceiptJson;
import org.nonos.mesh.admin.rollout.UploadedJson;
import org.nonos.mesh.apps.releases.node.ReleaseService;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.proof.ProofPolicy;
import org.nonos.mesh.gateway.service.realm.RealmService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.capsule.CapsuleMapper;
import org.nonos.mesh.gateway.service.web.capsule.PublishCapsule;
import org.nonos.mesh.gateway.service.web.capsule.UploadRoom;
import org.nonos.mesh.gateway.service.web.receipt.ReceiptMapper;
import org.nonos.mesh.local.state.CapsuleRequest;
import org.nonos.mesh.local.state.MakeReceiptRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.follow.LabelName;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Publishes a capsule for a label as `POST /capsules` does, but does not move the label. If the"
                + " upload is identical to the label's current capsule, the answer names that one.")
record UploadRelease(
        ReleaseService releases,
        PublishCapsule capsules,
        UploadRoom room,
        LayerCalls layers,
        ProofPolicy proofs,
        RealmService realm) {
    @PostMapping(path = "/rollouts/{name}/capsules", consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    @ResponseStatus(HttpStatus.CREATED)
    Mono<UploadedJson> uploadRelease(
            @PathVariable String name,
            @RequestParam String capsuleName,
            @RequestParam String version,
            @RequestParam(defaultValue = "4") int dataShards,
            @RequestParam(required = false) @Nullable String proof,
            @RequestParam(required = false) @Nullable Long ticket,
            @RequestParam(required = false) @Nullable String base,
            @RequestParam(required = false) @Nullable Long length,
            @RequestParam(name = "public", required = false) @Nullable Boolean wantsPublic,
            ServerHttpRequest request) {
        if ((base == null) != (length == null) || (length != null && length < 1)) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    "An upload with a base needs the capsule's length, and any other upload has no length.");
        }
        long bytes = Objects.requireNonNullElse(length, request.getHeaders().getContentLength());
        Optional<PublishCapsule.Base> from =
                Optional.ofNullable(base).map(it -> new PublishCapsule.Base(Params.capsule(it), bytes));
        // This checks the parameters at once, but reads the body only when it is subscribed to.
        Mono<PublishedJson> upload = capsules.publishFrom(
                from, ReleaseMapper.isPrivate(wantsPublic, realm), capsuleName, version, dataShards, proof, request);
        return ZoneCalls.call(() -> from.map(it -> releases.isUploadOrRelease(ReleaseMapper.name(name), it.capsule()))
                        .orElse(true))
                .flatMap(usable -> usable
                        ? ZoneCalls.call(() -> prepare(ReleaseMapper.name(name), ticket, bytes, request))
                        : UploadRoom.<Long>refuse(request, PublishCapsule.staleBase()))
                .flatMap(began -> upload.flatMap(published -> record(ReleaseMapper.name(name), published, began)));
    }

    /** Returns the publish's ticket. If room is still short, the upload itself is refused. */
    private long prepare(LabelName label, @Nullable Long given, long bytes, ServerHttpRequest request) {
        Optional<Long> length = Optional.of(bytes).filter(it -> it >= 0);
        long ticket = Objects.requireNonNullElse(given, releases.begin(label).ticket());
        releases.makeRoom(label, Optional.of(ticket), length, Optional.empty(), new CallerRoom(room, request));
        return ticket;
    }

    private Mono<UploadedJson> record(LabelName label, PublishedJson published, long ticket) {
        Bytes32 uploaded = Params.capsule(published.capsule().capsuleId());
        return ZoneCalls.call(() -> releases.uploaded(label, uploaded, ticket))
                .flatMap(chosen -> describe(chosen)
                        .flatMap(it -> (chosen.equals(uploaded) ? Mono.just(published.receipt()) : newReceipt(chosen))
                                .map(receipt -> new UploadedJson(it, receipt))
                                .onErrorReturn(new UploadedJson(it, null))));
    }

    /** Scripts read a receipt after every publish, and the upload's own receipt is about a capsule that has been discarded. */
    private Mono<ReceiptJson> newReceipt(Bytes32 id) {
        MakeReceiptRequest request = MakeReceiptRequest.newBuilder()
                .setCapsuleId(ByteString.copyFrom(id.toArray()))
                .setKind("published")
                .build();
        return layers.state(StateGrpc.StateStub::makeReceipt, request, LayerCalls.PATIENT)
                .map(made -> ReceiptMapper.of(made.getReceipt()));
    }

    /** Labels and follows are left out of the owners, because the caller may be allowed to know only one label. */
    private Mono<CapsuleJson> describe(Bytes32 id) {
        CapsuleRequest request = CapsuleRequest.newBuilder()
                .setCapsuleId(ByteString.copyFrom(id.toArray()))
                .build();
        return layers.state(StateGrpc.StateStub::capsule, request, LayerCalls.PATIENT)
                .map(view -> view.toBuilder()
                        .clearOwners()
                        .addAllOwners(view.getOwnersList().stream()
                                .filter(it -> !it.contains(":"))
                                .toList())
                        .build())
                .map(view -> CapsuleMapper.of(view, proofs));
    }
}
