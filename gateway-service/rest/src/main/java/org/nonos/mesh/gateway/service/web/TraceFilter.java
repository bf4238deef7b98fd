package org.nonos.mesh.gateway.service.web;

import java.util.List;
import java.util.Objects;
import org.nonos.mesh.kit.trace.Operation;
import org.nonos.mesh.kit.trace.TraceContext;
import org.nonos.mesh.kit.trace.Tracing;
import org.springframework.core.Ordered;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.web.reactive.HandlerMapping;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Gives each request to the admin API a trace, and names that trace in the answer. Probes and scrapes get none. */
public final class TraceFilter implements WebFilter, Ordered {

    private static final String TRACE_ID_HEADER = "X-Trace-Id";
    private static final List<HttpMethod> STANDARD_METHODS = List.of(HttpMethod.values());

    private final Tracing tracing;

    public TraceFilter(Tracing tracing) {
        this.tracing = tracing;
        Schedulers.onScheduleHook("mesh-trace", TraceContext::carry);
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        ServerHttpRequest request = exchange.getRequest();
        if (!request.getPath().value().startsWith(ApiEndpoint.ROOT)) {
            return chain.filter(exchange);
        }
        Operation operation = tracing.request(request.getHeaders().getFirst(TraceContext.HEADER));
        TraceContext trace = operation.trace();
        exchange.getResponse().getHeaders().set(TRACE_ID_HEADER, trace.traceId());
        // An endpoint that takes a body is called on the thread that delivers the body.
        ServerHttpRequest traced = new ServerHttpRequestDecorator(request) {
            @Override
            public Flux<DataBuffer> getBody() {
                return new TracedFlux<>(super.getBody(), trace);
            }
        };
        return new TracedFlux<>(
                        Flux.defer(() ->
                                chain.filter(exchange.mutate().request(traced).build())),
                        trace)
                .doOnComplete(() -> answered(operation, exchange))
                .doOnError(_ -> failed(operation, exchange))
                .doOnCancel(() -> cancelled(operation, exchange))
                .then();
    }

    private static void answered(Operation operation, ServerWebExchange exchange) {
        HttpStatusCode status =
                Objects.requireNonNullElse(exchange.getResponse().getStatusCode(), HttpStatus.OK);
        operation.end(name(exchange), String.valueOf(status.value()), status.is5xxServerError());
    }

    private static void failed(Operation operation, ServerWebExchange exchange) {
        if (exchange.getResponse().isCommitted()) {
            operation.end(name(exchange), "ABORTED", true);
        } else {
            // ProblemHandler chooses the status only after the filters have ended.
            exchange.getResponse().beforeCommit(() -> Mono.fromRunnable(() -> answered(operation, exchange)));
        }
    }

    /** A client may close its connection as soon as it has the answer, which also arrives here as a cancellation. */
    private static void cancelled(Operation operation, ServerWebExchange exchange) {
        if (exchange.getResponse().isCommitted()) {
            answered(operation, exchange);
        } else {
            operation.end(name(exchange), "CANCELLED", false);
        }
    }

    /** The name holds the route's template, because the real path can hold a link or a file name. */
    private static String name(ServerWebExchange exchange) {
        HttpMethod method = exchange.getRequest().getMethod();
        Object route = exchange.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE);
        return (STANDARD_METHODS.contains(method) ? method.name() : "HTTP") + (route == null ? "" : " " + route);
    }

    /** This filter runs before {@link AdminGuard}, so that a refusal has a trace id too. */
    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE + 5;
    }
}
