package org.nonos.mesh.apps.sharing.service.webmirror;

import io.netty.channel.Channel;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.nonos.mesh.apps.sharing.zone.mirror.WebContent;
import org.nonos.mesh.kit.http.AllowedHosts;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.logging.HttpMessageArgProvider;
import reactor.netty.http.logging.ReactorNettyHttpMessageLogFactory;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.resources.LoopResources;

/** The public listener. It shares neither port, routes nor threads with the admin API, and logs no request. */
final class WebListener implements AutoCloseable {
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

    /** A cache would outlast a withdrawal, and a proxy's buffer would spend a budget on bytes that nobody reads. */
    private static final Map<String, String> HEADERS = Map.of(
            "Cache-Control",
            "no-store, no-transform",
            "X-Accel-Buffering",
            "no",
            "X-Robots-Tag",
            "noindex, nofollow",
            "X-Content-Type-Options",
            "nosniff",
            "Referrer-Policy",
            "no-referrer",
            "Cross-Origin-Resource-Policy",
            "same-origin");

    private final Optional<AllowedHosts> hosts;
    private final ReaderFiles files;
    private final WebContent content;
    private final WebMetrics metrics;
    private final VisitorLimits limits;
    private final LoopResources loop = LoopResources.create("mesh-web", 1, true);
    private final DisposableServer server;

    WebListener(
            WebMirrorProperties properties,
            AllowedHosts listed,
            ReaderFiles files,
            WebContent content,
            WebMetrics metrics,
            LongSupplier steadyMillis,
            Consumer<Channel> trafficLimit) {
        this.hosts = properties.hosts(listed);
        this.files = files;
        this.content = content;
        this.metrics = metrics;
        this.limits = new VisitorLimits(properties, steadyMillis);
        this.server = HttpServer.create()
                .bindAddress(properties::bind)
                .runOn(loop)
                .idleTimeout(IDLE_TIMEOUT)
                .requestTimeout(IDLE_TIMEOUT)
                .httpMessageLogFactory(new NoMessages())
                .doOnChannelInit((_, channel, _) -> admit(channel, properties.maxConnections()))
                .doOnChannelInit((_, channel, _) -> trafficLimit.accept(channel))
                .handle(this::handle)
                .bindNow();
    }

    int port() {
        return server.port();
    }

    private void admit(Channel channel, int maxConnections) {
        channel.closeFuture().addListener(_ -> metrics.connections.decrementAndGet());
        if (metrics.connections.incrementAndGet() > maxConnections) {
            metrics.count(Outcome.BUSY);
            channel.close();
        }
    }

    private Mono<Void> handle(HttpServerRequest request, HttpServerResponse response) {
        HEADERS.forEach(response::header);
        response.header("Content-Security-Policy", files.policy());
        if (hosts.filter(it -> !it.admits(request.requestHeaders().get("Host"))).isPresent()) {
            metrics.count(Outcome.UNKNOWN_HOST);
            return finish(response, Outcome.UNKNOWN_HOST);
        }
        String visitor = limits.visitorOf(request.requestHeaders().getAll("X-Forwarded-For"));
        if (!limits.enter(visitor)) {
            metrics.count(Outcome.LIMITED);
            return finish(response.header("Retry-After", "1"), Outcome.LIMITED);
        }
        return Mono.fromFuture(
                        CompletableFuture.supplyAsync(
                                () -> answer(visitor, new WebResponse(request, response, limits, metrics)),
                                Thread::startVirtualThread),
                        true)
                .flatMap(outcome -> finish(response, outcome));
    }

    private Outcome answer(String visitor, WebResponse response) {
        Outcome outcome = Outcome.BROKEN;
        try {
            outcome = response.answer(files, content);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            // Counted and not logged, since any visitor can cause it.
        } finally {
            limits.leave(visitor);
            metrics.count(outcome);
        }
        return outcome;
    }

    static Mono<Void> finish(HttpServerResponse response, Outcome outcome) {
        if (outcome == Outcome.SERVED) {
            return Mono.empty();
        }
        if (response.hasSentHeaders()) {
            // The reader asks for the rest, and is then told the reason.
            // Closing the pipeline instead of the channel would throw once the visitor has gone.
            return Mono.fromRunnable(() -> response.withConnection(it -> {
                var _ = it.channel().close();
            }));
        }
        return response.status(outcome.status)
                .header("Content-Length", "0")
                .header("Mesh-Refusal", outcome.code())
                .send();
    }

    @Override
    public void close() {
        server.disposeNow();
        loop.dispose();
    }

    /** A chat program that escapes the # sends the key in the path. */
    private static final class NoMessages extends ReactorNettyHttpMessageLogFactory {
        @Override
        public String common(HttpMessageArgProvider message) {
            return "an HTTP message of the web mirror";
        }
    }
}
