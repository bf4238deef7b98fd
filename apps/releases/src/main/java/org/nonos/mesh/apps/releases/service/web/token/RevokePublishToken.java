package org.nonos.mesh.apps.releases.service.web.token;

import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.gateway.service.web.PublishTokens;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Revokes a publish or manager token, and ends its running requests.")
record RevokePublishToken(PublishTokens tokens) {

    @DeleteMapping("/publish-tokens/{tokenId}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> revoke(@PathVariable String tokenId) {
        return Blocking.run(() -> tokens.revoke(tokenId));
    }
}
