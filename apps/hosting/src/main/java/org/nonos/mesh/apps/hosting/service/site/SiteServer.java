package org.nonos.mesh.apps.hosting.service.site;

import io.micrometer.core.instrument.Counter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.Problem;
import org.nonos.mesh.kit.http.AllowedHosts;
import org.nonos.mesh.protocol.wire.Bytes32;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.channel.AbortedException;
import reactor.netty.http.logging.HttpMessageArgProvider;
import reactor.netty.http.logging.ReactorNettyHttpMessageLogFactory;
import reactor.netty.http.server.HttpServer;

/** Starts the HTTP listeners of sites. Each request has a virtual thread, and each failure becomes a page. */
public final class SiteServer {

    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

    /** Of one listener: twice the connections that SOCKS or exposed services admit by default. */
    static final int MAX_REQUESTS = 512;

    /** Room for the longest path of a zone, percent-encoded. */
    private static final int MAX_HEAD_BYTES = 16 * 1024;

    /** Answers a request, or throws a {@link CallFailure} for the visitor to read. */
    @FunctionalInterface
    public interface Handler {
        void handle(Exchange exchange) throws IOException;
    }

    private final Counter requests;
    private final ResponseCache cache;

    public SiteServer(Counter requests) {
        this(requests, System::nanoTime);
    }

    SiteServer(Counter requests, LongSupplier nanos) {
        this.cache = new ResponseCache(nanos);
        this.requests = requests;
    }

    /**
     * Listens on a free port of the loopback address, for visitors who must stay anonymous.
     *
     * @param explanation what the visitor is told of a failure
     */
    public DisposableServer listen(Handler handler, Function<CallFailure, String> explanation) {
        return listen(handler, explanation, Optional.empty());
    }

    /** Does the same, and counts the requests in the meters of one site. */
    public DisposableServer listen(
            Handler handler, Function<CallFailure, String> explanation, Optional<SiteMeters> meters) {
        Semaphore running = new Semaphore(MAX_REQUESTS);
        Handler isolated = exchange -> {
            SitePolicy.isolate(exchange);
            handler.handle(exchange);
        };
        return bounded()
                .idleTimeout(IDLE_TIMEOUT)
                .doOnChannelInit((_, channel, _) -> meters.ifPresent(it -> it.watch(channel)))
                .host("127.0.0.1")
                .port(0)
                .handle((request, response) -> {
                    requests.increment();
                    return dispatch(
                            running,
                            isolated,
                            explanation,
                            new Exchange(request, response, Exchange.WRITE_TIMEOUT, Optional.empty()));
                })
                .bindNow();
    }

    /**
     * Opens an ordinary HTTP port.
     *
     * @param hosts is empty if the port answers to every host name
     * @param version returns the version of the site that is current, and must not block
     * @throws CallFailure if the address cannot be bound
     */
    public SitePort open(
            InetSocketAddress address,
            Optional<AllowedHosts> hosts,
            SiteMeters meters,
            Supplier<Bytes32> version,
            Handler handler,
            Function<CallFailure, String> explanation) {
        return new SitePort(
                address,
                hosts,
                requests,
                meters,
                cache.files,
                request -> cache.answer(version.get(), request),
                handler,
                explanation);
    }

    /** Confirms that a version may be served, and returns an exchange whose answer the ordinary ports may repeat. */
    public Exchange caching(Bytes32 version, Exchange exchange) {
        return cache.recording(version, exchange);
    }

    static HttpServer bounded() {
        return HttpServer.create()
                .requestTimeout(IDLE_TIMEOUT)
                .httpRequestDecoder(
                        decoder -> decoder.maxInitialLineLength(MAX_HEAD_BYTES).maxHeaderSize(MAX_HEAD_BYTES))
                .httpMessageLogFactory(new NoMessages());
    }

    static Mono<Void> dispatch(
            Semaphore running, Handler handler, Function<CallFailure, String> explanation, Exchange exchange) {
        if (!running.tryAcquire()) {
            return exchange.response().status(503).header("Retry-After", "1").send();
        }
        return Mono.fromFuture(
                CompletableFuture.runAsync(
                        () -> {
                            try {
                                serve(handler, explanation, exchange);
                            } finally {
                                running.release();
                            }
                        },
                        Thread::startVirtualThread),
                true);
    }

    private static void serve(Handler handler, Function<CallFailure, String> explanation, Exchange exchange) {
        try {
            handler.handle(exchange);
        } catch (IOException | RuntimeException e) {
            if (!explain(Exceptions.unwrap(e), explanation, exchange)) {
                // Only a broken connection tells the visitor that the body is incomplete.
                exchange.response().withConnection(it -> {
                    var _ = it.channel().close();
                });
            }
        }
    }

    private static boolean explain(Throwable cause, Function<CallFailure, String> explanation, Exchange exchange) {
        if (exchange.response().hasSentHeaders() || cause instanceof AbortedException) {
            return false;
        }
        CallFailure failure = switch (cause) {
            case IOException _ ->
                new CallFailure(
                        CallFailure.Kind.UPSTREAM_FAILED,
                        ErrorCodes.LAYER_FAILED,
                        "This file is damaged; ask the site's author to publish it again.");
            case IllegalArgumentException _ ->
                CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "The request cannot be read; check the address.");
            default -> CallFailure.of(cause);
        };
        try {
            if (!exchange.isGetOrHead()) {
                // The request's body may be unread.
                exchange.response().keepAlive(false);
            }
            NodePage.sendFailure(exchange, Problem.of(failure).status(), failure.code(), explanation.apply(failure));
            return true;
        } catch (IOException | RuntimeException visitorIsGone) {
            return false;
        }
    }

    /** Keeps host names and paths, which may be secrets, out of the log. */
    private static final class NoMessages extends ReactorNettyHttpMessageLogFactory {

        @Override
        public String common(HttpMessageArgProvider message) {
            return "an HTTP message of a site";
        }
    }
}
