package org.nonos.mesh.gateway.service.web;

import java.util.List;
import java.util.regex.Pattern;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.util.MultiValueMap;

/**
 * Lists all that a manager token may do. It is meant for the program that runs capsules beside the node. The token can read what the
 * read-only token can, and any other endpoint is closed to it until it is added here.
 */
final class ManagerScope {

    private static final String ID = "[0-9a-fA-F]{64}";
    private static final String NODE = "[0-9a-zA-Z.]+";

    private static final Pattern CALLS = Pattern.compile(String.join(
            "|",
            "POST /(capsules|proofs|receipts|receipts/verify|operator-events(/statement)?)",
            "GET /events",
            "(POST|DELETE) /capsules/" + ID + "/fetch",
            "(GET|HEAD) /capsules/" + ID + "(/content|/proof)?",
            "GET /receipts/" + ID + "/evidence",
            "(PUT|DELETE) /runtime/capsules/" + ID,
            "(POST|DELETE) /trust/" + NODE + "/reports",
            "PUT /bans/" + NODE));

    private ManagerScope() {}

    /** The raw path counts, so no other spelling passes. */
    static boolean admits(ServerHttpRequest request) {
        String path = request.getPath().value();
        return AdminGuard.onlyLooks(request)
                || (path.startsWith(ApiEndpoint.ROOT)
                        && CALLS.matcher(request.getMethod().name() + " " + path.substring(ApiEndpoint.ROOT.length()))
                                .matches()
                        && !needsConsent(request.getQueryParams()));
    }

    /** Only the operator may show the node's address to a holder, or choose to pay more. */
    private static boolean needsConsent(MultiValueMap<String, String> query) {
        return query.containsKey("fare")
                || !query.getOrDefault("direct", List.of()).stream().allMatch("false"::equals);
    }
}
