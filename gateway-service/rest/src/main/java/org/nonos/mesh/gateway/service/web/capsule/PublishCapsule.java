package org.nonos.mesh.gateway.service.web.capsule;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.capsule.PublishedJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.key.SecretGuard;
import org.nonos.mesh.gateway.service.proof.ProofPolicy;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.gateway.service.web.Caller;
import org.nonos.mesh.gateway.service.web.SlowUploads;
import org.nonos.mesh.gateway.service.web.receipt.ReceiptMapper;
import org.nonos.mesh.local.state.PublishHeader;
import org.nonos.mesh.local.state.PublishedCapsule;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

/** Publishes an upload. The endpoint that uploads a release under a label calls it too. */
@ApiEndpoint(
        summary = "Publishes the request's body as a public capsule. The body is streamed and may have any length,"
                + " and the node responds once it is all on disk.")
public final class PublishCapsule {

    private final LayerCalls layers;
    private final UploadRoom room;
    private final SecretGuard secrets;
    private final ProofPolicy proofs;

    PublishCapsule(LayerCalls layers, SecretGuard secrets, ProofPolicy proofs, UploadRoom room) {
        this.room = room;
        this.proofs = proofs;
        this.layers = layers;
        this.secrets = secrets;
    }

    private PublishedJson toPublished(PublishedCapsule published) {
        return new PublishedJson(
                CapsuleMapper.of(published.getCapsule(), proofs), ReceiptMapper.of(published.getReceipt()));
    }

    @PostMapping(path = "/capsules", consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    @ResponseStatus(HttpStatus.CREATED)
    public Mono<PublishedJson> publish(
            @RequestParam String name,
            @RequestParam String version,
            @RequestParam(defaultValue = "4") int dataShards,
            @RequestParam(required = false) @Nullable String proof,
            ServerHttpRequest request) {
        return publishFrom(Optional.empty(), false, name, version, dataShards, proof, request);
    }

    /** Names the capsule from which a body copies, and the length of the result. */
    public record Base(Bytes32 capsule, long resultBytes) {}

    /** Publishes the request's body, which consists of pieces if there is a base. */
    public Mono<PublishedJson> publishFrom(
            Optional<Base> base,
            boolean isPrivate,
            String name,
            String version,
            int dataShards,
            @Nullable String proof,
            ServerHttpRequest request) {
        long length = base.map(Base::resultBytes).orElse(request.getHeaders().getContentLength());
        check(ErrorCodes.BAD_NAME, name, "");
        check(ErrorCodes.BAD_VERSION, name, version);
        if (version.isBlank()) {
            throw CallFailure.badRequest(ErrorCodes.BAD_VERSION, "A capsule needs a version, such as 1.");
        }
        if (Coding.ofDataShards(dataShards).isEmpty()) {
            throw CallFailure.badRequest(ErrorCodes.BAD_DATA_SHARDS, "dataShards must be 4 or 6.");
        }
        SecretGuard guard = Caller.guardFor(request, secrets);
        guard.check("The name or version", name + " " + version);
        PublishHeader.Builder header = PublishHeader.newBuilder()
                .setName(name)
                .setVersion(version)
                .setDataShards(dataShards)
                .setIsPrivate(isPrivate)
                .setLength(Math.max(0, length));
        base.ifPresent(it -> header.setBase(ByteString.copyFrom(it.capsule().toArray())));
        SlowUploads.allow(request);
        Mono<ByteString> attached =
                proof == null ? Mono.just(ByteString.EMPTY) : Blocking.call(() -> proofs.toPublish(proof));
        return room.admit(
                        request,
                        length,
                        body -> attached.flatMap(checked -> CapsuleUpload.publish(
                                layers.channel(Layer.STATE),
                                header.setProof(checked).build(),
                                body,
                                guard.scanner(name))))
                .onErrorMap(
                        it -> base.isPresent() && Status.fromThrowable(it).getCode() == Status.Code.ABORTED,
                        _ -> staleBase())
                .map(this::toPublished);
    }

    /** Returns the refusal of a base that cannot be used. */
    public static CallFailure staleBase() {
        return CallFailure.conflict(
                ErrorCodes.STALE_BASE,
                "The node cannot copy from the base, so nothing was published. Send the whole capsule.");
    }

    private static void check(String code, String name, String version) {
        CapsuleDescription.textProblem(name, version).ifPresent(problem -> {
            throw CallFailure.badRequest(code, problem);
        });
    }
}
