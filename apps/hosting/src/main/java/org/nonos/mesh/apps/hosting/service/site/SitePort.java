package org.nonos.mesh.apps.hosting.service.site;

import io.micrometer.core.instrument.Counter;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.kit.http.AllowedHosts;
import org.slf4j.LoggerFactory;
import reactor.netty.ChannelBindException;
import reactor.netty.DisposableServer;
import reactor.netty.NettyPipeline;
import reactor.netty.resources.LoopResources;

/** Serves one site on an ordinary HTTP port. */
public final class SitePort implements AutoCloseable {

    private static final int MAX_CONNECTIONS = 4_096;

    /** A visitor who reads nothing for this long loses the connection, so that she cannot hold a request's place. */
    private static final Duration WRITE_TIMEOUT = Duration.ofMinutes(1);

    /** Proxies commonly reuse a connection for up to 90 s, and a request fails if this end closes the connection at the same moment. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

    /** A client that is using its connection sends another request within this time, and is then told to reconnect. */
    private static final Duration LAST_REQUEST = Duration.ofSeconds(1);

    /** This fits the chart's grace period. A supervisor may kill the node sooner, which loses no stored data. */
    private static final Duration MAX_DRAIN = Duration.ofSeconds(45);

    /** Visitors have their own threads, so that a busy site does not delay the admin API and its health checks. */
    private static final LoopResources LOOPS =
            LoopResources.create("mesh-site", Math.min(8, Runtime.getRuntime().availableProcessors()), true);

    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
    private final Semaphore running = new Semaphore(SiteServer.MAX_REQUESTS);
    private final InetSocketAddress address;
    private final DisposableServer listener;
    private volatile boolean draining;

    /** @param cached answers a request on the event loop if it can */
    SitePort(
            InetSocketAddress address,
            Optional<AllowedHosts> hosts,
            Counter requests,
            SiteMeters meters,
            PortFiles files,
            Function<HttpRequest, Optional<FullHttpResponse>> cached,
            SiteServer.Handler handler,
            Function<CallFailure, String> explanation) {
        this.address = address;
        Function<HttpRequest, Optional<FullHttpResponse>> counted = request -> {
            Optional<FullHttpResponse> answer = draining ? Optional.empty() : cached.apply(request);
            answer.ifPresent(_ -> requests.increment());
            return answer;
        };
        try {
            this.listener = SiteServer.bounded()
                    .bindAddress(() -> address)
                    .runOn(LOOPS)
                    .doOnChannelInit((_, channel, _) -> {
                        if (connections.size() < MAX_CONNECTIONS) {
                            connections.add(channel);
                            meters.watch(channel);
                            channel.pipeline()
                                    .addBefore(
                                            NettyPipeline.HttpTrafficHandler,
                                            null,
                                            new IdleStateHandler(
                                                    true, 0, 0, IDLE_TIMEOUT.toSeconds() / 2, TimeUnit.SECONDS))
                                    .addBefore(NettyPipeline.HttpTrafficHandler, null, new PortProtocol(hosts))
                                    .addBefore(NettyPipeline.HttpTrafficHandler, null, new CachedAnswers(counted));
                        } else {
                            channel.close();
                        }
                    })
                    .handle((request, response) -> {
                        requests.increment();
                        SitePolicy.ordinary(response.responseHeaders());
                        if (draining) {
                            response.keepAlive(false);
                        }
                        return SiteServer.dispatch(
                                running,
                                handler,
                                explanation,
                                new Exchange(request, response, WRITE_TIMEOUT, Optional.of(files)));
                    })
                    .bindNow();
        } catch (ChannelBindException _) {
            throw CallFailure.badRequest(
                    ErrorCodes.PORT_IN_USE,
                    "The site cannot listen on " + NetUtil.toSocketAddressString(address) + ", because "
                            + whyUnbound(address) + ".");
        }
    }

    /** Reactor Netty drops the system's reason, so another port of the address is tried. */
    private static String whyUnbound(InetSocketAddress address) {
        try (ServerSocket _ = new ServerSocket(0, 1, address.getAddress())) {
            return address.getPort() < 1_024
                    ? "the port is in use, or the node's user may not open ports below 1024; choose a port such as 8080"
                    : "the port is in use; stop the program or follow that has the port, or choose another";
        } catch (IOException _) {
            return "this machine has no such address; use one of its own, or 0.0.0.0 for all";
        }
    }

    /** Returns the address that was asked for. */
    public InetSocketAddress address() {
        return address;
    }

    int boundPort() {
        return listener.port();
    }

    /** Refuses new connections, lets the requests under way finish, and then closes the port. */
    public void drain() {
        drain(MAX_DRAIN);
    }

    void drain(Duration timeout) {
        draining = true;
        listener.channel().close().awaitUninterruptibly();
        connections.newCloseFuture().awaitUninterruptibly(LAST_REQUEST.toMillis());
        if (running.availablePermits() < SiteServer.MAX_REQUESTS) {
            LoggerFactory.getLogger(SitePort.class)
                    .info(
                            "the node waits up to {} s for the requests under way on port {}",
                            timeout.toSeconds(),
                            address.getPort());
        }
        long deadlineNanos = System.nanoTime() + timeout.minus(LAST_REQUEST).toNanos();
        while (running.availablePermits() < SiteServer.MAX_REQUESTS && System.nanoTime() - deadlineNanos < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
        close();
    }

    /** Ends all connections at once, because the site must no longer be served. */
    @Override
    public void close() {
        listener.channel().close().awaitUninterruptibly();
        connections.close().awaitUninterruptibly();
    }
}
