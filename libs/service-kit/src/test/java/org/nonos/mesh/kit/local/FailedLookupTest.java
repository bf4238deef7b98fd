package org.nonos.mesh.kit.local;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.ConnectivityState;
import io.grpc.EquivalentAddressGroup;
import io.grpc.ManagedChannel;
import io.grpc.NameResolver;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusOr;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.local.gateway.GatewayGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.protocol.layer.Layer;

/** Docker does not resolve the name of a container while Compose replaces that container. */
@Tag("slow")
class FailedLookupTest {

    /** gRPC ends a connection five seconds after the load balancer has given it up. */
    private static final Duration BEYOND_SHUTDOWN_DELAY = Duration.ofSeconds(6);

    private final CompletableFuture<NameResolver.Listener2> lookups = new CompletableFuture<>();

    @Test
    @SuppressWarnings("deprecation") // The alternative would replace the resolver for the whole JVM.
    void callsKeepReachingALayerThatReturnsSoonAfterAFailedLookup() throws Exception {
        int port = LocalApiTest.freePort();
        LocalTransport transport = LocalTransport.Network.create(
                new LocalProperties("network", "127.0.0.1", port, Map.of(), null), port, LocalToken.random());
        ManagedChannel channel = transport
                .channel(Layer.GATEWAY)
                .nameResolverFactory(new ManualLookups())
                .build();
        Server server = transport.server().build();
        try {
            channel.getState(true);
            resolve(port);
            await().until(() -> channel.getState(true) == ConnectivityState.TRANSIENT_FAILURE);
            lookups.join().onError(Status.UNAVAILABLE);
            server.start();
            resolve(port);
            await().until(() -> channel.getState(true) == ConnectivityState.READY);
            channel.resetConnectBackoff();

            // Only the server can say that it lacks the method.
            await().during(BEYOND_SHUTDOWN_DELAY)
                    .atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThatThrownBy(() -> GatewayGrpc.newBlockingStub(channel)
                                    .withDeadlineAfter(Duration.ofSeconds(10))
                                    .identity(Empty.getDefaultInstance()))
                            .hasMessageStartingWith("UNIMPLEMENTED"));
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }

    private void resolve(int port) {
        EquivalentAddressGroup address =
                new EquivalentAddressGroup(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        lookups.join()
                .onResult(NameResolver.ResolutionResult.newBuilder()
                        .setAddressesOrError(StatusOr.fromValue(List.of(address)))
                        .build());
    }

    private final class ManualLookups extends NameResolver.Factory {

        @Override
        public String getDefaultScheme() {
            return "dns";
        }

        @Override
        public NameResolver newNameResolver(URI target, NameResolver.Args args) {
            return new NameResolver() {
                @Override
                public String getServiceAuthority() {
                    return "gateway";
                }

                @Override
                public void start(Listener2 listener) {
                    lookups.complete(listener);
                }

                @Override
                public void shutdown() {}
            };
        }
    }
}
