package org.nonos.mesh.gateway.service.web;

import java.util.Optional;
import java.util.regex.Pattern;
import org.nonos.mesh.admin.token.PublishTokenJson;
import org.springframework.http.server.reactive.ServerHttpRequest;

/** Lists all that a publish token may do. An endpoint is closed to such tokens until it is added here. */
public final class PublishScope {

    private static final String ATTRIBUTE = "mesh.publish-token";

    /** These paths lie below the token's label. None of their answers may contain the zone's link or another label. */
    private static final Pattern CALLS = Pattern.compile(
            "POST (approval-requests|approvals|begin|proofs|check|capsules|patches|releases|undo)|PUT candidates/[0-9a-f]{64}|GET status");

    private PublishScope() {}

    /** Returns whether the request was admitted with a publish token, and so does not have the operator's authority. */
    public static boolean limits(ServerHttpRequest request) {
        return request.getAttributes().containsKey(ATTRIBUTE);
    }

    /** Returns the id of the request's publish token, or nothing for the operator. */
    public static Optional<String> tokenOf(ServerHttpRequest request) {
        return Optional.ofNullable((String) request.getAttributes().get(ATTRIBUTE));
    }

    /** Marks the request and returns true if a token for this label may make it. The raw path counts, so no other spelling passes. */
    static boolean admit(ServerHttpRequest request, PublishTokenJson token) {
        String prefix = ApiEndpoint.ROOT + "/rollouts/" + token.label() + "/";
        String path = request.getPath().value();
        boolean allowed = path.startsWith(prefix)
                && CALLS.matcher(request.getMethod().name() + " " + path.substring(prefix.length()))
                        .matches();
        if (allowed) {
            request.getAttributes().put(ATTRIBUTE, token.tokenId());
        }
        return allowed;
    }
}
