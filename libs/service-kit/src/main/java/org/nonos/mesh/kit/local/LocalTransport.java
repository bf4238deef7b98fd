package org.nonos.mesh.kit.local;

import io.grpc.ManagedChannelBuilder;
import io.grpc.ServerBuilder;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import java.net.InetSocketAddress;
import java.security.Security;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.protocol.layer.Layer;

/**
 * In one JVM or across processes: the only place that knows which. Every call runs on a virtual thread, so it may block,
 * but for those that a {@link LocalService} names as prompt.
 */
public sealed interface LocalTransport {

    int MAX_MESSAGE_BYTES = 6 * 1024 * 1024;

    ServerBuilder<?> server();

    ManagedChannelBuilder<?> channel(Layer layer);

    LocalToken token();

    /** All layers in this JVM; the name is random, so several nodes may share a JVM. */
    record InProcess(String name, LocalToken token, ExecutorService executor) implements LocalTransport {

        public static InProcess create() {
            return new InProcess(
                    "mesh-" + UUID.randomUUID(), LocalToken.random(), Executors.newVirtualThreadPerTaskExecutor());
        }

        @Override
        public ServerBuilder<?> server() {
            return InProcessServerBuilder.forName(name).executor(executor);
        }

        @Override
        public ManagedChannelBuilder<?> channel(Layer layer) {
            return InProcessChannelBuilder.forName(name).executor(executor);
        }
    }

    /** One process a layer, over TCP on the node's own host or pod or compose network. */
    record Network(LocalProperties properties, int port, LocalToken token, ExecutorService executor)
            implements LocalTransport {

        /** Nothing may answer at a container's former address, and Netty would wait there for 30 seconds. */
        private static final int CONNECT_TIMEOUT_MILLIS = 2_000;

        /**
         * Each end pings a connection that has been silent for this long, which is the least that a gRPC client allows. Without pings, a layer
         * that only watches a stream would never notice that its peer has vanished without closing the connection.
         */
        private static final int PING_SECONDS = 10;

        /** A busy or paused JVM may answer late, and a closed connection ends all its calls. */
        private static final int PING_TIMEOUT_SECONDS = 20;

        /** By default, gRPC closes a connection after 30 minutes without a call. It takes this value to mean never. */
        private static final int NEVER_IDLE_DAYS = 30;

        /**
         * A layer has one address, so nothing is balanced. But the default, pick_first, gives up its connection after a
         * failed lookup, and adopts that connection again if it becomes ready before it is shut down. Every later call
         * then waits forever.
         */
        private static final String BALANCER = "round_robin";

        /**
         * Lets this JVM notice within a second that a service has a new address. By default, gRPC and the JDK each cache
         * an address for 30 seconds. The JDK reads its setting once, so this must be called before the first lookup.
         */
        public static void shortenAddressCaches() {
            // gRPC reads the first property, and the JDK reads the other two.
            System.setProperty("networkaddress.cache.ttl", "0");
            Security.setProperty("networkaddress.cache.ttl", "1");
            Security.setProperty("networkaddress.cache.negative.ttl", "0");
        }

        public static Network create(LocalProperties properties, int port, LocalToken token) {
            return new Network(properties, port, token, Executors.newVirtualThreadPerTaskExecutor());
        }

        @Override
        public ServerBuilder<?> server() {
            return NettyServerBuilder.forAddress(new InetSocketAddress(properties.host(), port))
                    .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
                    .keepAliveTimeout(PING_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    // By default, a server hangs up on a client that pings more often than every five minutes.
                    .permitKeepAliveTime(PING_SECONDS / 2, TimeUnit.SECONDS)
                    .permitKeepAliveWithoutCalls(true)
                    .executor(executor)
                    .maxInboundMessageSize(MAX_MESSAGE_BYTES);
        }

        @Override
        public ManagedChannelBuilder<?> channel(Layer layer) {
            return NettyChannelBuilder.forTarget("dns:///" + properties.target(layer))
                    .usePlaintext()
                    .defaultLoadBalancingPolicy(BALANCER)
                    .idleTimeout(NEVER_IDLE_DAYS, TimeUnit.DAYS)
                    .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
                    .keepAliveTimeout(PING_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .keepAliveWithoutCalls(true)
                    .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                    .executor(executor)
                    .maxInboundMessageSize(MAX_MESSAGE_BYTES);
        }
    }
}
