package org.nonos.mesh.gateway.service.web.capsule;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.feature.FollowedReleases;
import org.nonos.mesh.gateway.service.proof.RequirementGuard;
import org.nonos.mesh.gateway.service.proof.RequirementGuard.Lookup;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.ByteRange;
import org.nonos.mesh.gateway.service.web.Caller;
import org.nonos.mesh.gateway.service.web.DownloadScope;
import org.nonos.mesh.local.state.CapsuleRequest;
import org.nonos.mesh.local.state.ContentRequest;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Returns the capsule's content, or 409 `capsule-not-held` if chunks are missing. The read-only token cannot read a private capsule.")
final class ReadContent {

    private final LayerCalls layers;
    private final RequirementGuard guard;
    private final Optional<FollowedReleases> followed;

    ReadContent(LayerCalls layers, RequirementGuard guard, Optional<FollowedReleases> followed) {
        this.followed = followed;
        this.guard = guard;
        this.layers = layers;
    }

    /** @param partial whether the beginning of a capsule that is still being fetched will do */
    @GetMapping("/capsules/{id}/content")
    Mono<Void> content(
            @PathVariable String id,
            @RequestParam(defaultValue = "false") boolean partial,
            @RequestParam(defaultValue = "false") boolean fetch,
            @RequestParam(required = false) @Nullable List<String> require,
            @RequestHeader(name = HttpHeaders.RANGE, required = false) @Nullable String range,
            ServerWebExchange exchange,
            ServerHttpResponse response) {
        ServerHttpRequest caller = exchange.getRequest();
        ByteString capsuleId = Params.id(id, "capsule");
        if (DownloadScope.labelOf(caller)
                .filter(label -> followed.filter(it -> it.has(label, Params.hex(capsuleId)))
                        .isEmpty())
                .isPresent()) {
            throw forbidden("This token can only download the release that the follow of its label runs.");
        }
        CapsuleRequest about = CapsuleRequest.newBuilder()
                .setCapsuleId(capsuleId)
                .setRefuseDenied(true)
                .setLookUp(fetch)
                .build();
        Mono<Void> allowed = guard.check(id, require, fetch ? Lookup.UNLISTED : Lookup.NONE);
        return allowed.then(ShowCapsule.find(layers, about)).flatMap(capsule -> {
            if (capsule.getIsPrivate() && Caller.isReadOnly(caller)) {
                return Mono.error(
                        forbidden("The read-only token cannot read a private release. For a program that downloads"
                                + " releases, create a token with mesh rollout token create LABEL.ZONE --download."));
            }
            long readable = fetch ? capsule.getLength() : capsule.getReadableBytes();
            if (!fetch && !capsule.getHeld() && (!partial || readable == 0)) {
                return Mono.error(CallFailure.conflict(
                        ErrorCodes.CAPSULE_NOT_HELD, "This node does not have the whole capsule; fetch it first."));
            }
            ByteRange part = ByteRange.apply(range, readable, response);
            HttpHeaders headers = response.getHeaders();
            headers.setContentType(MediaType.APPLICATION_OCTET_STREAM);

            headers.setContentDisposition(ContentDisposition.attachment()
                    .filename(capsule.getName(), StandardCharsets.UTF_8)
                    .build());
            ContentRequest request = ContentRequest.newBuilder()
                    .setCapsuleId(capsuleId)
                    .setOffset(part.offset())
                    .setMaxBytes(capsule.getHeld() && part.length() == readable ? 0 : part.length())
                    .setFetch(fetch)
                    .build();
            Flux<DataBuffer> bytes =
                    CapsuleDownload.content(layers.channel(Layer.STATE), request, response.bufferFactory());
            return response.writeWith(fetch ? bytes.onErrorMap(ReadContent::fetchFailure) : bytes);
        });
    }

    private static CallFailure forbidden(String sentence) {
        return new CallFailure(CallFailure.Kind.FORBIDDEN, ErrorCodes.READ_ONLY_TOKEN, sentence);
    }

    private static Throwable fetchFailure(Throwable failure) {
        Status status = Status.fromThrowable(failure);
        String sentence = String.valueOf(status.getDescription());
        return switch (status.getCode()) {
            case FAILED_PRECONDITION -> CallFailure.conflict(ErrorCodes.CAPSULE_NOT_HELD, sentence);
            case RESOURCE_EXHAUSTED -> CallFailure.busy(sentence);
            default -> failure;
        };
    }
}
