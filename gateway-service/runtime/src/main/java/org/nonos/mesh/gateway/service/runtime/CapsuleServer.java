package org.nonos.mesh.gateway.service.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.StatusRuntimeException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.capsule.Engine;
import org.nonos.mesh.capsule.Invocation;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.Problem;
import org.nonos.mesh.protocol.wire.Bytes32;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/** HTTP on this machine's loopback address for sites and web capsules. It answers only to names of the mesh. */
final class CapsuleServer {
    /** For one request. */
    static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final Duration SILENCE = Duration.ofSeconds(30);
    private static final Duration LONGEST = Duration.ofMinutes(10);
    private static final int MOST_REQUESTS = 32;

    /** A picture from the internet would give the visitor's address away. */
    private static final String CONTENT_POLICY =
            "default-src 'self' http://*.mesh data: blob: 'unsafe-inline' 'unsafe-eval'";

    /** WebRTC escapes both that policy and the browser's proxy. This blocks it, and leaves links and redirects as they are. */
    private static final String CONNECTION_ALLOWLIST =
            "(response-origin \"http://*:*/*\" \"https://*:*/*\");redirects=allow;webrtc=block";

    private final SandboxPool sandboxes;
    private final LongSupplier clock;
    private final Counter requests;

    CapsuleServer(SandboxPool sandboxes, LongSupplier clock, MeterRegistry registry) {
        this.sandboxes = sandboxes;
        this.clock = clock;
        this.requests = Counter.builder("mesh.gateway.capsule.requests")
                .description("Requests to sites and web capsules")
                .register(registry);
    }

    /** For the whole mesh: why a request failed goes to the log, and not to who asked. */
    DisposableServer host(Bytes32 id, CapsuleLog log) {
        Semaphore running = new Semaphore(MOST_REQUESTS);
        return listen(
                (request, response) -> sandboxes
                        .describe(id)
                        .flatMap(opened -> opened.kind() == CapsuleKind.SITE
                                ? new SiteFiles(sandboxes, id).serve(request, response)
                                : body(request)
                                        .flatMap(body -> run(
                                                id,
                                                Permissions.grant(
                                                        opened,
                                                        Cgi.invocation(request, body.length),
                                                        clock.getAsLong()),
                                                body,
                                                running))
                                        .flatMap(answer -> send(answer, response, log))),
                problem -> {
                    if (problem.kind() != CallFailure.Kind.NOT_FOUND) {
                        log.add(("mesh: " + problem.getMessage() + "\n").getBytes(UTF_8));
                    }
                    return Problem.of(problem).status().getReasonPhrase();
                });
    }

    /** For this machine's browsers: whichever site the host name spells. */
    DisposableServer view() {
        return listen(
                (request, response) -> {
                    Bytes32 id = SiteViewer.capsuleOf(hostOf(request))
                            .orElseThrow(() -> CallFailure.notFound(
                                    ErrorCodes.BAD_ID,
                                    "Before .capsule.mesh stands a capsule's id: 64 hexadecimal digits."));
                    return sandboxes
                            .describe(id)
                            .flatMap(opened -> opened.kind() == CapsuleKind.SITE
                                    ? new SiteFiles(sandboxes, id).serve(request, response)
                                    : Mono.error(SandboxPool.notRunnable(
                                            "it holds a program, which only mesh capsule run or start begins")));
                },
                problem -> String.valueOf(problem.getMessage()));
    }

    private DisposableServer listen(
            BiFunction<HttpServerRequest, HttpServerResponse, Mono<Void>> handler,
            Function<CallFailure, String> words) {
        Semaphore places = new Semaphore(MOST_REQUESTS);
        return HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .idleTimeout(SILENCE)
                .requestTimeout(SILENCE)
                .handle((request, response) -> {
                    requests.increment();
                    if (!hostOf(request).endsWith(".mesh")) {
                        return response.status(421).send();
                    }
                    if (!places.tryAcquire()) {
                        return response.status(503).header("Retry-After", "1").send();
                    }
                    response.header("Content-Security-Policy", CONTENT_POLICY)
                            .header("Connection-Allowlist", CONNECTION_ALLOWLIST)
                            .header("X-Content-Type-Options", "nosniff")
                            .header("Referrer-Policy", "same-origin");
                    return Mono.defer(() -> handler.apply(request, response))
                            .timeout(LONGEST)
                            .onErrorResume(e -> refuse(e, response, words))
                            .doFinally(_ -> places.release());
                })
                .bindNow();
    }

    private static Mono<Void> refuse(
            Throwable failure, HttpServerResponse response, Function<CallFailure, String> words) {
        if (response.hasSentHeaders()) {
            response.withConnection(connection -> connection.channel().close());
            return Mono.empty();
        }
        CallFailure problem = failure instanceof CallFailure || failure instanceof StatusRuntimeException
                ? CallFailure.of(failure)
                : CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "The request cannot be read.");
        return response.status(Problem.of(problem).status().value())
                .keepAlive(false)
                .header("Content-Type", "text/plain; charset=utf-8")
                .sendString(Mono.just(words.apply(problem) + "\n"), UTF_8)
                .then();
    }

    private static String hostOf(HttpServerRequest request) {
        return request.requestHeaders().get("Host", "").split(":", 2)[0].toLowerCase(Locale.ROOT);
    }

    private static Mono<byte[]> body(HttpServerRequest request) {
        return request.receive()
                .asByteArray()
                .collect(ByteArrayOutputStream::new, (all, more) -> {
                    if (all.size() + more.length > Cgi.MOST_BYTES) {
                        throw new CallFailure(
                                CallFailure.Kind.TOO_LARGE, ErrorCodes.TOO_LARGE, "A request had more than 1 MiB.");
                    }
                    all.writeBytes(more);
                })
                .map(ByteArrayOutputStream::toByteArray);
    }

    /** A run goes on when its client hangs up, so it holds a place of its own. */
    private Mono<SandboxMessage> run(Bytes32 id, Invocation invocation, byte[] body, Semaphore running) {
        return running.tryAcquire()
                ? sandboxes
                        .ask(id, new SandboxMessage.Run(invocation, body, Engine.QUICKEST), PATIENCE)
                        .doOnTerminate(running::release)
                        .cache()
                : Mono.error(CallFailure.busy("Too many requests at once."));
    }

    private static Mono<Void> send(SandboxMessage answer, HttpServerResponse response, CapsuleLog log) {
        if (answer instanceof SandboxMessage.Ended ended) {
            log.add(ended.errors());
        }
        if (!(answer instanceof SandboxMessage.Ended ended && ended.trap().isEmpty())) {
            throw failed(SandboxPool.failure(answer));
        }
        return response.sendByteArray(Mono.just(Cgi.answer(ended.output(), response)
                        .orElseThrow(() -> failed("its output must begin with headers and an empty line"))))
                .then();
    }

    private static CallFailure failed(String why) {
        return new CallFailure(
                CallFailure.Kind.UPSTREAM_FAILED, ErrorCodes.LAYER_FAILED, "A request failed: " + why + ".");
    }
}
