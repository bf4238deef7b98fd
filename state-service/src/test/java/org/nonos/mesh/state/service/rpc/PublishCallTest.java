package org.nonos.mesh.state.service.rpc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.local.state.PublishHeader;
import org.nonos.mesh.local.state.PublishPart;
import org.nonos.mesh.local.state.PublishedCapsule;
import org.nonos.mesh.state.service.health.StateMetrics;
import org.nonos.mesh.state.service.publish.Publishing;

class PublishCallTest {

    @Test
    void anUploadThatEndsShortOfItsLengthIsNotPublished(@TempDir Path folder) throws Exception {
        CompletableFuture<PublishedCapsule> answer = new CompletableFuture<>();
        try (Publishing node = new Publishing(folder)) {
            PublishCall call = new PublishCall(
                    node.publisher,
                    (_, _) -> {
                        throw DeltaUpload.unusableBase();
                    },
                    new StateMetrics(new SimpleMeterRegistry()),
                    new StreamObserver<>() {
                        @Override
                        public void onNext(PublishedCapsule capsule) {
                            answer.complete(capsule);
                        }

                        @Override
                        public void onError(Throwable failure) {
                            answer.completeExceptionally(failure);
                        }

                        @Override
                        public void onCompleted() {}
                    });
            call.onNext(PublishPart.newBuilder()
                    .setHeader(PublishHeader.newBuilder()
                            .setName("a")
                            .setVersion("1")
                            .setLength(9))
                    .build());
            call.onNext(PublishPart.newBuilder()
                    .setData(ByteString.copyFromUtf8("half"))
                    .build());
            call.onCompleted();

            assertThatThrownBy(() -> answer.getNow(null)).hasMessageContaining("4 bytes where 9 were announced");
        }
    }
}
