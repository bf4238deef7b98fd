package org.nonos.mesh.gateway.service.call;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import org.nonos.mesh.local.state.PublishHeader;
import org.nonos.mesh.local.state.PublishPart;
import org.nonos.mesh.local.state.PublishedCapsule;
import reactor.core.publisher.Mono;

/** Publishes content that the gateway has made itself, and holds in memory. */
public final class SmallCapsules {

    private static final int PART_BYTES = 65_536;

    private SmallCapsules() {}

    public static Mono<PublishedCapsule> publish(LayerCalls layers, PublishHeader header, byte[] content) {
        return layers.state(
                (stub, first, answer) -> {
                    StreamObserver<PublishPart> parts = stub.publishCapsule(answer);
                    parts.onNext(first);
                    for (int at = 0; at < content.length; at += PART_BYTES) {
                        parts.onNext(PublishPart.newBuilder()
                                .setData(ByteString.copyFrom(content, at, Math.min(PART_BYTES, content.length - at)))
                                .build());
                    }
                    parts.onCompleted();
                },
                PublishPart.newBuilder().setHeader(header).build(),
                LayerCalls.LONG);
    }
}
