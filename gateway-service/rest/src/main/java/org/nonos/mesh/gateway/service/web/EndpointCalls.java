package org.nonos.mesh.gateway.service.web;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.reactive.HandlerResult;
import org.springframework.web.reactive.result.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Calls an endpoint of the admin API when it takes all that its caller named; nothing is passed over. */
final class EndpointCalls extends RequestMappingHandlerAdapter {

    private static final Set<HttpMethod> CHANGING = Set.of(HttpMethod.POST, HttpMethod.PUT, HttpMethod.DELETE);

    /** What clients send that send a body with every request. */
    private static final Set<String> NOTHING = Set.of("", "{}", "null");

    @Override
    public Mono<HandlerResult> handle(ServerWebExchange exchange, Object handler) {
        HandlerMethod method = (HandlerMethod) handler;
        if (!isOurs(method.getBeanType())) {
            return super.handle(exchange, handler);
        }
        ApiEndpoint annotation = method.getBeanType().getAnnotation(ApiEndpoint.class);
        if (annotation != null
                && annotation.adminOnly()
                && !PublishScope.limits(exchange.getRequest())
                && !Caller.isOperator(exchange.getRequest())) {
            throw new CallFailure(
                    CallFailure.Kind.FORBIDDEN,
                    Caller.of(exchange.getRequest()).isPresent()
                            ? ErrorCodes.MANAGER_ONLY_TOKEN
                            : ErrorCodes.READ_ONLY_TOKEN,
                    "The response contains secrets, so this request needs the token in the file admin-token.");
        }
        ServerHttpRequest request = exchange.getRequest();
        EndpointSignature endpoint = EndpointSignature.of(method);
        endpoint.check(request.getQueryParams());
        Mono<Void> noBody = endpoint.readsBody() || !CHANGING.contains(request.getMethod())
                ? Mono.empty()
                : JsonBodies.bytes(request)
                        .doOnNext(body -> refuse(body, endpoint))
                        .then();
        return noBody.then(Mono.defer(() -> super.handle(exchange, handler)));
    }

    /** Returns whether a type lies in one of the packages that have endpoints. */
    static boolean isOurs(Class<?> type) {
        return type.getName().startsWith(ApiEndpoint.GATEWAY_PACKAGE + ".")
                || type.getName().startsWith(ApiEndpoint.APPLICATIONS_PACKAGE + ".");
    }

    private static void refuse(byte[] body, EndpointSignature endpoint) {
        if (!NOTHING.contains(new String(body, StandardCharsets.UTF_8).strip())) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    endpoint.parameters().isEmpty()
                            ? "This request takes no body."
                            : "This request takes no body. Use query parameters instead: ?"
                                    + String.join("=…&", endpoint.parameters()) + "=…");
        }
    }
}
