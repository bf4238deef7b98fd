package org.nonos.mesh.gateway.service.web.ceremony;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.ceremony.CeremonyGrpc;
import org.nonos.mesh.local.ceremony.CeremonyKeyPart;
import org.nonos.mesh.local.ceremony.CeremonyKeyRequest;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Returns the accepted key, of up to about 10 MB, or 404 if there is none.")
final class ReadCeremonyKey {

    private final LayerCalls layers;

    ReadCeremonyKey(LayerCalls layers) {
        this.layers = layers;
    }

    @GetMapping("/ceremony/{id}/key")
    Mono<ResponseEntity<byte[]>> key(@PathVariable String id) {
        CeremonyKeyRequest request = CeremonyKeyRequest.newBuilder()
                .setCeremonyId(Params.id(id, "ceremony"))
                .build();
        return Flux.<CeremonyKeyPart>create(sink -> CeremonyGrpc.newStub(layers.channel(Layer.STATE))
                        .ceremonyKey(request, new StreamObserver<>() {
                            @Override
                            public void onNext(CeremonyKeyPart part) {
                                sink.next(part);
                            }

                            @Override
                            public void onError(Throwable failure) {
                                sink.error(failure);
                            }

                            @Override
                            public void onCompleted() {
                                sink.complete();
                            }
                        }))
                .map(CeremonyKeyPart::getData)
                .reduce(ByteString.EMPTY, ByteString::concat)
                .map(key -> ResponseEntity.ok()
                        .contentType(MediaType.APPLICATION_OCTET_STREAM)
                        .body(key.toByteArray()));
    }
}
