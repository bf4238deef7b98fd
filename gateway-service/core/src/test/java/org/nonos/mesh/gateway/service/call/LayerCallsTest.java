package org.nonos.mesh.gateway.service.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ConnectivityState;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.shared.LayerStatus;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.simulation.VirtualTime;

/** Real gRPC channels, with the connect timeout in virtual time. */
class LayerCallsTest {
    private static final Empty EMPTY = Empty.getDefaultInstance();
    private final VirtualTime time = new VirtualTime();
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final CompletableFuture<StreamObserver<LayerStatus>> received = new CompletableFuture<>();
    private final CompletableFuture<Deadline> deadline = new CompletableFuture<>();

    private volatile boolean attached;

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable it : opened) {
            it.close();
        }
    }

    private CompletableFuture<LayerStatus> ask(ManagedChannelBuilder<?> builder, Duration timeout) {
        return ask(open(builder), timeout);
    }

    private ManagedChannel open(ManagedChannelBuilder<?> builder) {
        ManagedChannel channel = builder.directExecutor().build();
        opened.push(channel::shutdownNow);
        return channel;
    }

    private CompletableFuture<LayerStatus> ask(ManagedChannel channel, Duration timeout) {
        return new LayerCalls(
                        _ -> channel,
                        _ -> attached || channel.getState(false) == ConnectivityState.READY,
                        time::afterMillis)
                .state(StateGrpc.StateStub::status, EMPTY, timeout)
                .toFuture();
    }

    private static NettyChannelBuilder to(int port) {
        return NettyChannelBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .usePlaintext();
    }

    private NettyChannelBuilder busyLayer() throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new StateGrpc.StateImplBase() {
                    @Override
                    public void status(Empty request, StreamObserver<LayerStatus> answer) {
                        deadline.complete(Context.current().getDeadline());
                        received.complete(answer);
                    }
                })
                .build()
                .start();
        opened.push(server::shutdownNow);
        return to(server.getPort());
    }

    /** Neither completes a connection nor refuses it, as a host that has gone. */
    private ManagedChannelBuilder<?> silentHost() throws IOException {
        ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        opened.push(socket);
        return to(socket.getLocalPort());
    }

    private static Throwable assertNamedAsDown(CompletableFuture<LayerStatus> answer) {
        Throwable thrown = answer.handle((_, failure) -> failure).join();
        assertThat(CallFailure.of(thrown).code()).isEqualTo(ErrorCodes.LAYER_UNAVAILABLE);
        assertThat(CallFailure.of(thrown).detail()).contains("state layer");
        return thrown;
    }

    @Test
    void aBusyLayerMayAnswerLongAfterTheConnectTimeout() throws Exception {
        ManagedChannelBuilder<?> busy = busyLayer();
        Deadline earliest = Deadline.after(9, TimeUnit.SECONDS);
        CompletableFuture<LayerStatus> answer = ask(busy, LayerCalls.QUICK);
        StreamObserver<LayerStatus> layer = received.get(1, TimeUnit.MINUTES);
        assertThat(deadline.join()).isBetween(earliest, Deadline.after(10, TimeUnit.SECONDS));
        time.passMillis(9_000);
        layer.onNext(LayerStatus.newBuilder().setLayer("state").build());
        layer.onCompleted();
        assertThat(answer.join().getLayer()).isEqualTo("state");
    }

    @Test
    void aConnectedLayerAnswersAlthoughTheGatewaysNetworkThreadWasHeldUp() throws Exception {
        EventLoopGroup network = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        opened.push(network::shutdownGracefully);
        ManagedChannel channel = open(busyLayer().eventLoopGroup(network).channelType(NioSocketChannel.class));
        awaitConnection(channel);
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        network.execute(resumed::join);
        received.thenAccept(layer -> {
            layer.onNext(LayerStatus.newBuilder().setLayer("state").build());
            layer.onCompleted();
        });

        CompletableFuture<LayerStatus> answer = ask(channel, LayerCalls.QUICK);
        time.passMillis(5_000);
        resumed.complete(null);

        assertThat(answer.join().getLayer()).isEqualTo("state");
    }

    private static void awaitConnection(ManagedChannel channel) {
        for (ConnectivityState state = channel.getState(true);
                state != ConnectivityState.READY;
                state = channel.getState(true)) {
            CompletableFuture<Void> changed = new CompletableFuture<>();
            channel.notifyWhenStateChanged(state, () -> changed.complete(null));
            changed.join();
        }
    }

    @Test
    void aSlowConnectionIsAwaitedOnlyWhileTheLayerIsAttached() throws IOException {
        attached = true;
        CompletableFuture<LayerStatus> answer = ask(silentHost(), LayerCalls.QUICK);
        time.passMillis(5_000);
        assertThat(answer).isNotDone();
        attached = false;
        time.passMillis(800);
        assertThat(Status.fromThrowable(assertNamedAsDown(answer)).getCode()).isEqualTo(Status.Code.CANCELLED);
    }

    @Test
    void anAttachedLayerIsBusyIfTheDeadlinePassesBeforeTheCallIsSent() throws IOException {
        attached = true;
        Throwable thrown = ask(silentHost(), Duration.ofMillis(1))
                .handle((_, failure) -> failure)
                .join();
        assertThat(CallFailure.of(thrown).code()).isEqualTo(ErrorCodes.LAYER_BUSY);
        // The first check has a timer only if the deadline had not passed when the call began.
        long timers = time.planned();
        time.passMillis(800);
        assertThat(time.planned()).isEqualTo(timers);
    }

    @Test
    void aLayerThatRefusesConnectionsIsNamedAtOnce() {
        Throwable thrown = assertNamedAsDown(ask(InProcessChannelBuilder.forName("nobody"), LayerCalls.QUICK));
        assertThat(Status.fromThrowable(thrown).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    }

    @Test
    void aLayerOnASilentHostIsNamedWithinASecond() throws IOException {
        CompletableFuture<LayerStatus> answer = ask(silentHost(), LayerCalls.QUICK);
        time.passMillis(799);
        assertThat(answer).isNotDone();
        time.passMillis(1);
        assertThat(Status.fromThrowable(assertNamedAsDown(answer)).getCode())
                .as("ended by the timer, not by the deadline")
                .isEqualTo(Status.Code.CANCELLED);
    }

    @Test
    void aLongCallWaitsForItsConnection() throws IOException {
        CompletableFuture<LayerStatus> answer = ask(silentHost(), LayerCalls.LONG);
        assertThat(time.planned()).isZero();
        assertThat(answer).isNotDone();
    }
}
