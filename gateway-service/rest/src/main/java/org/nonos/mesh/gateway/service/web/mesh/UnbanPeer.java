package org.nonos.mesh.gateway.service.web.mesh;

import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.link.BanStore;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Lifts a ban, whether the operator or the node imposed it.")
final class UnbanPeer {

    private final BanStore bans;

    UnbanPeer(BanStore bans) {
        this.bans = bans;
    }

    @DeleteMapping("/bans/{node}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> unban(@PathVariable String node) {
        return Blocking.run(() -> bans.unban(Params.node(node)));
    }
}
