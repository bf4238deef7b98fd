package org.nonos.mesh.gateway.service.web;

import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.ProblemJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.DeniedCapsule;
import org.springframework.core.MethodParameter;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.reactive.resource.NoResourceFoundException;
import org.springframework.web.server.MethodNotAllowedException;
import org.springframework.web.server.MissingRequestValueException;
import org.springframework.web.server.NotAcceptableStatusException;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.ServerWebInputException;
import org.springframework.web.server.UnsupportedMediaTypeStatusException;
import org.springframework.web.server.WebExceptionHandler;
import reactor.core.publisher.Mono;
import reactor.netty.channel.AbortedException;
import tools.jackson.databind.ObjectMapper;

/** Turns every failure into problem+json with a code; what is our own fault shows no inside. */
public final class ProblemHandler implements WebExceptionHandler, Ordered {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<HttpMethod> READING = Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

    @Override
    public Mono<Void> handle(ServerWebExchange exchange, Throwable failure) {
        if (exchange.getResponse().isCommitted()) {
            // The bytes are on their way: all that is left is to break off.
            return Mono.error(failure);
        }
        if (failure instanceof AbortedException) {
            // The caller has hung up, for example with Ctrl-C during an upload, so the log must not report an internal
            // error.
            return write(
                    exchange,
                    Problem.of(CallFailure.badRequest(
                            ErrorCodes.BAD_REQUEST, "The connection was closed before the request was complete.")));
        }
        if (failure instanceof MethodNotAllowedException method) {
            exchange.getResponse().getHeaders().setAllow(Set.copyOf(method.getSupportedMethods()));
        }
        return write(
                exchange,
                failure instanceof ResponseStatusException web
                        ? ofWeb(web)
                        : Problem.of(DeniedCapsule.in(failure).orElseGet(() -> CallFailure.of(failure))));
    }

    static Mono<Void> write(ServerWebExchange exchange, Problem problem) {
        ProblemJson body = new ProblemJson(
                "urn:nonos-mesh:problem:" + problem.code(),
                problem.status().getReasonPhrase(),
                problem.status().value(),
                problem.code(),
                wantsCommandAdvice(exchange) ? problem.detail() : CommandAdvice.removeFrom(problem.detail()));
        ServerHttpResponse response = exchange.getResponse();
        response.setStatusCode(problem.status());
        response.getHeaders().setContentType(MediaType.APPLICATION_PROBLEM_JSON);
        if (problem.status() == HttpStatus.UNAUTHORIZED) {
            response.getHeaders().set(HttpHeaders.WWW_AUTHENTICATE, "Bearer realm=\"mesh\"");
        }
        if (problem.retryAfterSeconds() > 0) {
            response.getHeaders().set(HttpHeaders.RETRY_AFTER, String.valueOf(problem.retryAfterSeconds()));
        }
        if (!READING.contains(exchange.getRequest().getMethod())) {
            // The request's body may not have been read to its end; what follows on this connection could get stuck
            // behind.
            response.getHeaders().set(HttpHeaders.CONNECTION, "close");
        }
        return response.writeWith(
                Mono.fromSupplier(() -> response.bufferFactory().wrap(JSON.writeValueAsBytes(body))));
    }

    /** The command shows a refusal to somebody who can type its options, and so does the node's page. */
    private static boolean wantsCommandAdvice(ServerWebExchange exchange) {
        HttpHeaders headers = exchange.getRequest().getHeaders();
        return headers.containsHeader(ProblemJson.COMMAND_HEADER) || headers.containsHeader(PageLogin.KEY_HEADER);
    }

    private static Problem ofWeb(ResponseStatusException web) {
        HttpStatus status = HttpStatus.resolve(web.getStatusCode().value());
        String reason = reason(web);
        HttpStatus known = status == null ? HttpStatus.BAD_REQUEST : status;
        String code = switch (known) {
            case NOT_FOUND -> ErrorCodes.NO_SUCH_PATH;
            case METHOD_NOT_ALLOWED -> ErrorCodes.METHOD_NOT_ALLOWED;
            case UNSUPPORTED_MEDIA_TYPE -> ErrorCodes.UNSUPPORTED_MEDIA_TYPE;
            case NOT_ACCEPTABLE -> ErrorCodes.NOT_ACCEPTABLE;
            case CONTENT_TOO_LARGE -> ErrorCodes.TOO_LARGE;
            default -> ErrorCodes.BAD_REQUEST;
        };
        return new Problem(known, code, reason == null ? known.getReasonPhrase() : reason, 0);
    }

    /** Spring's own words only where they are meant for callers. */
    private static @Nullable String reason(ResponseStatusException web) {
        return switch (web) {
            case NoResourceFoundException path ->
                "This node has no such path; GET /v3/api-docs lists those that it has.";
            case MethodNotAllowedException method ->
                "This path takes " + words(method.getSupportedMethods()) + ", not " + method.getHttpMethod() + ".";
            case NotAcceptableStatusException accept ->
                "This path cannot respond with the media type in the Accept header; leave the header out.";
            case MissingRequestValueException missing ->
                "This request needs " + missing.getName() + ": ?" + missing.getName() + "=…";
            case UnsupportedMediaTypeStatusException media
            when !media.getSupportedMediaTypes().isEmpty() ->
                "The body of this request must be sent with the header Content-Type: "
                        + media.getSupportedMediaTypes().getFirst() + ".";
            case ServerWebInputException input -> mistyped(input);
            default -> web.getReason();
        };
    }

    private static @Nullable String mistyped(ServerWebInputException input) {
        MethodParameter parameter = input.getMethodParameter();
        String name = parameter == null ? null : parameter.getParameterName();
        return parameter == null || name == null
                ? input.getReason()
                : Names.mistyped(name, parameter.getParameterType());
    }

    private static String words(Collection<?> all) {
        return all.stream().map(String::valueOf).sorted().collect(Collectors.joining(" or "));
    }

    /** Before Spring's own. */
    @Override
    public int getOrder() {
        return -2;
    }
}
