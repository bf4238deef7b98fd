package org.nonos.mesh.gateway.service.web.capsule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.local.state.PublishHeader;
import org.nonos.mesh.local.state.PublishPart;
import org.nonos.mesh.local.state.PublishedCapsule;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.protocol.secret.KnownSecrets;
import org.nonos.mesh.protocol.secret.SecretScanner;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import reactor.core.publisher.Flux;

class CapsuleUploadTest {

    private static final int PIECES = 2_000;

    @Test
    void aClientThatIsRefusedMaySendToTheEndAndThenReadsWhy() throws IOException {
        Server state = InProcessServerBuilder.forName("refusing")
                .addService(new Refusing())
                .build()
                .start();
        ManagedChannel channel = InProcessChannelBuilder.forName("refusing").build();
        AtomicInteger taken = new AtomicInteger();
        Flux<DataBuffer> body = Flux.range(0, PIECES)
                .<DataBuffer>map(i -> DefaultDataBufferFactory.sharedInstance.wrap(new byte[100]))
                .doOnNext(piece -> taken.incrementAndGet());
        try {
            assertThatThrownBy(() -> CapsuleUpload.publish(
                                    channel,
                                    PublishHeader.getDefaultInstance(),
                                    body,
                                    new SecretScanner(KnownSecrets.NONE, ""))
                            .block())
                    .hasMessageContaining("no room");
            assertThat(taken).hasValue(PIECES);
        } finally {
            channel.shutdownNow();
            state.shutdownNow();
        }
    }

    private static final class Refusing extends StateGrpc.StateImplBase {
        @Override
        public StreamObserver<PublishPart> publishCapsule(StreamObserver<PublishedCapsule> answer) {
            return new StreamObserver<>() {
                private boolean refused;

                @Override
                public void onNext(PublishPart part) {
                    if (!refused) {
                        refused = true;
                        answer.onError(Status.RESOURCE_EXHAUSTED
                                .withDescription("no room")
                                .asRuntimeException());
                    }
                }

                @Override
                public void onError(Throwable failure) {}

                @Override
                public void onCompleted() {}
            };
        }
    }
}
