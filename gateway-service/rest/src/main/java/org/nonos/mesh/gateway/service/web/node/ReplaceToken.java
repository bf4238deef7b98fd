package org.nonos.mesh.gateway.service.web.node;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.node.NewTokenJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.AdminGuard;
import org.nonos.mesh.gateway.service.web.AdminToken;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Replaces the token of the kind `admin` or `read`, and ends the old token's running requests. The status is 409 `needs-setting` for a token that a file supplies.")
record ReplaceToken(AdminToken tokens) {

    private static final Logger LOG = LoggerFactory.getLogger(ReplaceToken.class);

    @PostMapping("/tokens/{kind}/replace")
    Mono<NewTokenJson> replace(@PathVariable String kind, ServerWebExchange exchange) {
        AdminToken.Kind chosen = switch (kind) {
            case "admin" -> AdminToken.Kind.ADMIN;
            case "read" -> AdminToken.Kind.READ;
            default -> throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "The kind of token must be admin or read.");
        };
        AdminGuard.letOutliveToken(exchange);
        return Blocking.call(() -> renew(chosen, kind));
    }

    private NewTokenJson renew(AdminToken.Kind chosen, String kind) {
        String secret = tokens.renew(chosen)
                .orElseThrow(
                        () -> CallFailure.conflict(
                                ErrorCodes.NEEDS_SETTING,
                                "This token comes from the file that mesh.gateway." + kind
                                        + "-token-file names. Write a new token into that file or its Secret, and the node takes it without a restart."));
        LOG.info("The operator has replaced the {} token.", kind);
        return new NewTokenJson(secret);
    }
}
