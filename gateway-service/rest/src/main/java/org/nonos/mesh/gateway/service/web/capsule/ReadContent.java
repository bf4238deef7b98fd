package org.nonos.mesh.gateway.service.web.capsule;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "its bytes; 409 `capsule-not-held` where chunks are missing. With `partial=true`, also the beginning"
                + " of a capsule that is still being fetched: the `readableBytes` that are verified and on the"
                + " disk without a gap; 409 while there are none")
final class ReadContent {

    private final LayerCalls layers;

    ReadContent(LayerCalls layers) {
        this.layers = layers;
    }

    /** @param partial whether the beginning of a capsule that is still being fetched will do */
    @GetMapping("/capsules/{id}/content")
    Mono<Void> content(
            @PathVariable String id,
            @RequestParam(defaultValue = "false") boolean partial,
            ServerHttpResponse response) {
        ByteString capsuleId = Params.id(id, "capsule");
        return ShowCapsule.find(layers, capsuleId).flatMap(capsule -> {
            long readable = capsule.getReadableBytes();
            if (!capsule.getHeld() && (!partial || readable == 0)) {
                return Mono.error(CallFailure.conflict(
                        ErrorCodes.CAPSULE_NOT_HELD, "This node has not all of the capsule; fetch it first."));
            }
            HttpHeaders headers = response.getHeaders();
            headers.setContentType(MediaType.APPLICATION_OCTET_STREAM);
            headers.setContentLength(readable);
            headers.setContentDisposition(ContentDisposition.attachment()
                    .filename(capsule.getName(), StandardCharsets.UTF_8)
                    .build());
            Flux<DataBuffer> bytes = CapsuleDownload.content(
                    layers.channel(Layer.STATE), capsuleId, capsule.getHeld() ? 0 : readable, response.bufferFactory());
            return response.writeWith(bytes);
        });
    }
}
