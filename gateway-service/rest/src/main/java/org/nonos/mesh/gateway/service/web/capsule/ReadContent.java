package org.nonos.mesh.gateway.service.web.capsule;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.proof.RequirementGuard;
import org.nonos.mesh.gateway.service.proof.RequirementGuard.Lookup;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.ByteRange;
import org.nonos.mesh.local.state.CapsuleRequest;
import org.nonos.mesh.local.state.ContentRequest;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Returns the capsule's content, or 409 `capsule-not-held` if chunks are missing.")
final class ReadContent {

    private final LayerCalls layers;
    private final RequirementGuard guard;

    ReadContent(LayerCalls layers, RequirementGuard guard) {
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
            ServerHttpResponse response) {
        ByteString capsuleId = Params.id(id, "capsule");
        CapsuleRequest about = CapsuleRequest.newBuilder()
                .setCapsuleId(capsuleId)
                .setRefuseDenied(true)
                .setLookUp(fetch)
                .build();
        Mono<Void> allowed = guard.check(id, require, fetch ? Lookup.UNLISTED : Lookup.NONE);
        return allowed.then(ShowCapsule.find(layers, about)).flatMap(capsule -> {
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
