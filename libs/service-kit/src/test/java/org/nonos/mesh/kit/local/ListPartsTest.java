package org.nonos.mesh.kit.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.local.routing.RoutingGrpc;
import org.nonos.mesh.local.routing.StorersView;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.topology.Storers;
import reactor.core.publisher.Mono;

class ListPartsTest {

    private static final int NODES = 200_000;

    @TempDir
    Path folder;

    private static StorersView largeView(int radius) {
        StorersView.Builder view = StorersView.newBuilder().setRadius(radius).setVerified(true);
        for (int i = 0; i < NODES; i++) {
            ByteString id =
                    ByteString.copyFrom(ByteBuffer.allocate(32).putInt(i).array());
            view.addEstablished(id).addStorersBuilder().setNodeId(id).setPlace(i);
        }
        return view.build();
    }

    @Test
    @Tag("slow")
    void eachViewOfAWatchArrivesWholeOverTheNetwork() throws Exception {
        List<StorersView> sent =
                List.of(largeView(7), StorersView.newBuilder().setRadius(3).build());
        assertThat(sent.getFirst().getSerializedSize()).isGreaterThan(LocalTransport.MAX_MESSAGE_BYTES);
        int port = LocalApiTest.freePort();
        LocalTransport transport = LocalTransport.Network.create(
                new LocalProperties("network", "127.0.0.1", port, Map.of("routing", "127.0.0.1:" + port), null),
                port,
                LocalToken.fromFile(folder.resolve("token"), true));
        ViewWatchers<StorersView> watchers = new ViewWatchers<>("storers");
        LocalServer server =
                new LocalServer(transport, List.of(new LocalService(Layer.ROUTING, new RoutingGrpc.RoutingImplBase() {
                    @Override
                    public void watchStorers(Empty request, StreamObserver<StorersView> answer) {
                        ServerCallStreamObserver<StorersView> call = (ServerCallStreamObserver<StorersView>) answer;
                        call.setOnReadyHandler(() -> watchers.ready(call));
                        watchers.add(call, sent.getFirst());
                    }
                })));
        server.start();
        BlockingQueue<Storers> seen = new LinkedBlockingQueue<>();
        try (LocalChannels channels = new LocalChannels(transport)) {
            Watch<StorersView> watch = new RoutingClient(channels).storers(seen::add);
            watch.start();
            try {
                Storers first = seen.poll(60, TimeUnit.SECONDS);
                assertThat(first.radius()).isEqualTo(7);
                assertThat(first.all().size()).isEqualTo(NODES);
                assertThat(first.established().bestFirst().size()).isEqualTo(NODES);

                watchers.changed(sent.getLast());
                assertThat(seen.poll(60, TimeUnit.SECONDS).all()).isEmpty();
            } finally {
                watch.stop();
            }
        } finally {
            server.stop();
        }
    }

    @Test
    void aListThatBreaksOffIsAFailureAndNotAShorterList() {
        Mono<StorersView> answer = Calls.whole(
                (Empty _, StreamObserver<StorersView> parts) -> {
                    parts.onNext(StorersView.getDefaultInstance());
                    parts.onError(Status.UNAVAILABLE.asRuntimeException());
                },
                Empty.getDefaultInstance());

        assertThatThrownBy(answer::block).hasMessageContaining("UNAVAILABLE");
    }
}
