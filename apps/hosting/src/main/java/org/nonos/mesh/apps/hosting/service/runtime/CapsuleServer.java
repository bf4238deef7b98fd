package org.nonos.mesh.apps.hosting.service.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.hosting.service.site.Exchange;
import org.nonos.mesh.apps.hosting.service.site.Site;
import org.nonos.mesh.apps.hosting.service.site.SiteMeters;
import org.nonos.mesh.apps.hosting.service.site.SitePolicy;
import org.nonos.mesh.apps.hosting.service.site.SitePort;
import org.nonos.mesh.apps.hosting.service.site.SiteServer;
import org.nonos.mesh.apps.hosting.service.site.StaticFiles;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.capsule.Engine;
import org.nonos.mesh.capsule.Invocation;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.kit.http.AllowedHosts;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.springframework.http.HttpStatus;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServerRequest;

/** Serves the sites and web capsules that this node hosts.  */
record CapsuleServer(SiteServer server, CapsuleSites sites, SandboxPool sandboxes, LongSupplier clock) {

    private static final Duration RUN_TIMEOUT = Duration.ofSeconds(5);

    /** Each holds up to 1 MiB of input, and as much output. */
    private static final int MAX_RUNS = 32;

    /** The capsule that answers a request, and the time that visitors are told as {@code Last-Modified}. */
    record Served(Bytes32 id, Optional<Instant> started) {
        /** A hidden site tells no time, because whoever watches a node could match the time with what the node did then. */
        static Served at(boolean atNode, Bytes32 id, Instant started) {
            return new Served(id, Optional.of(started).filter(_ -> atNode));
        }
    }

    /**
     * Answers to names of the mesh. It serves anybody, so the cause of a failed request goes to the log and not to the visitor. Each request asks once which capsule
     * is current, and stays with that capsule to its end.
     */
    DisposableServer host(Supplier<Served> current, CapsuleLog log) {
        return host(current, _ -> Optional.empty(), Optional.empty(), log);
    }

    /** @param previous returns the version that a capsule has replaced, whose hashed assets are then served too */
    DisposableServer host(
            Supplier<Served> current,
            Function<Bytes32, Optional<Site>> previous,
            Optional<SiteMeters> meters,
            CapsuleLog log) {
        Semaphore runs = new Semaphore(MAX_RUNS);
        return server.listen(
                exchange -> {
                    if (!exchange.host().endsWith(".mesh")) {
                        exchange.sendEmpty(HttpStatus.MISDIRECTED_REQUEST);
                        return;
                    }
                    SitePolicy.openToMesh(exchange);
                    Served served = current.get();
                    Optional<CapsuleSite> site = sites.find(served.id());
                    if (site.isPresent()) {
                        new StaticFiles(
                                        site.get().modifiedAt(served.started()),
                                        () -> previous.apply(served.id()),
                                        exchange)
                                .serve();
                    } else {
                        run(served.id(), exchange, runs, log);
                    }
                },
                failure -> explain(failure, log),
                meters);
    }

    /** Serves an ordinary port. Its answers tell no time of modification, so that all replicas of a site give the same validators. */
    SitePort open(
            InetSocketAddress address,
            Optional<AllowedHosts> hosts,
            String follow,
            Supplier<Bytes32> current,
            Supplier<AdjacentSites> adjacent,
            SiteMeters meters,
            CapsuleLog log) {
        Semaphore runs = new Semaphore(MAX_RUNS);
        return server.open(
                address,
                hosts,
                meters,
                current,
                exchange -> {
                    Bytes32 id = current.get();
                    Optional<CapsuleSite> site = sites.find(id);
                    if (site.isPresent()) {
                        new StaticFiles(
                                        site.get(),
                                        () -> adjacent.get().before(follow, id),
                                        adjacent.get().after(follow, id),
                                        server.caching(id, exchange))
                                .serve();
                    } else {
                        run(id, exchange, runs, log);
                    }
                },
                failure -> explain(failure, log));
    }

    /** Fetches the capsule if necessary, and refuses it unless it answers requests and asks only for what is allowed. */
    SandboxMessage.Opened requireServable(Bytes32 id, String allowed) {
        SandboxMessage.Opened opened = sites.describe(id);
        if (opened.kind() == CapsuleKind.PROGRAM) {
            throw SandboxPool.notRunnable(
                    "it is a command-line program, so use mesh capsule run; a capsule that answers requests"
                            + " needs \"as\": \"web\" in capsule.json");
        }
        Permissions.require(opened, allowed);
        sandboxes.requireConfinement(opened, allowed);
        return opened;
    }

    private static String explain(CallFailure failure, CapsuleLog log) {
        if (failure.kind() == CallFailure.Kind.NOT_FOUND) {
            return "This site has no such page; check the path, which is case-sensitive.";
        }
        log.add(("mesh: " + failure.getMessage() + "\n").getBytes(UTF_8));
        return "The site could not answer this request; its host's log says why.";
    }

    private void run(Bytes32 id, Exchange exchange, Semaphore runs, CapsuleLog log) {
        if (!runs.tryAcquire()) {
            exchange.response().header("Retry-After", "1");
            exchange.sendEmpty(HttpStatus.SERVICE_UNAVAILABLE);
            return;
        }
        try {
            SandboxMessage.Opened opened =
                    sandboxes.describeAllowed(id).blockOptional().orElseThrow();
            byte[] body = body(exchange.request());
            Invocation invocation = Permissions.grant(
                    opened, Cgi.invocation(exchange.request(), body.length, exchange.isOnPort()), clock.getAsLong());
            sandboxes
                    .ask(id, new SandboxMessage.Run(invocation, body, Engine.QUICKEST), RUN_TIMEOUT)
                    .flatMap(answer -> send(answer, exchange, log))
                    .block(exchange.writeTimeout());
        } finally {
            runs.release();
        }
    }

    private static byte[] body(HttpServerRequest request) {
        return request.receive()
                .asByteArray()
                .collect(ByteArrayOutputStream::new, (all, more) -> {
                    if (all.size() + more.length > Cgi.MOST_BYTES) {
                        throw new CallFailure(
                                CallFailure.Kind.TOO_LARGE, ErrorCodes.TOO_LARGE, "A request had more than 1 MiB.");
                    }
                    all.writeBytes(more);
                })
                .timeout(Duration.ofMinutes(1))
                .onErrorMap(
                        e -> !(e instanceof CallFailure),
                        _ -> CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "The request cannot be read."))
                .blockOptional()
                .orElseThrow()
                .toByteArray();
    }

    private static Mono<Void> send(SandboxMessage answer, Exchange exchange, CapsuleLog log) {
        if (answer instanceof SandboxMessage.Ended ended) {
            log.add(ended.errors());
        }
        if (!(answer instanceof SandboxMessage.Ended ended && ended.trap().isEmpty())) {
            throw failed(SandboxPool.failure(answer));
        }
        return exchange.response()
                .sendByteArray(Mono.just(Cgi.answer(ended.output(), exchange.response(), exchange.isOnPort())
                        .orElseThrow(() -> failed("its output must begin with headers and an empty line"))))
                .then();
    }

    private static CallFailure failed(String why) {
        return new CallFailure(
                CallFailure.Kind.UPSTREAM_FAILED, ErrorCodes.LAYER_FAILED, "A request failed: " + why + ".");
    }
}
