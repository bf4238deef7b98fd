package org.nonos.mesh.gateway.service.web;

import java.util.Optional;
import org.nonos.mesh.gateway.service.key.SecretGuard;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.server.ServerWebExchange;

/** Says who has made a request that {@link AdminGuard} has admitted. */
public final class Caller {

    private static final String ATTRIBUTE = "mesh.caller";
    private static final String OPERATOR = "operator";

    private Caller() {}

    static void markOperator(ServerWebExchange exchange) {
        exchange.getAttributes().put(ATTRIBUTE, OPERATOR);
    }

    static void markToken(ServerWebExchange exchange, String tokenId) {
        exchange.getAttributes().put(ATTRIBUTE, tokenId);
    }

    /** Returns whether the request has shown the admin token. */
    public static boolean isOperator(ServerHttpRequest request) {
        return OPERATOR.equals(request.getAttributes().get(ATTRIBUTE));
    }

    /** Returns whether the request has shown the read-only token. */
    public static boolean isReadOnly(ServerHttpRequest request) {
        return of(request).isEmpty();
    }

    /** Returns the guard for what this caller publishes. A refusal confirms a guess, so only the operator's bytes are compared with the passphrase. */
    public static SecretGuard guardFor(ServerHttpRequest request, SecretGuard secrets) {
        return isOperator(request) ? secrets : secrets.withoutGuessable();
    }

    /** Names the token of a request that may change something. */
    static Optional<String> of(ServerHttpRequest request) {
        return Optional.ofNullable((String) request.getAttributes().get(ATTRIBUTE));
    }
}
