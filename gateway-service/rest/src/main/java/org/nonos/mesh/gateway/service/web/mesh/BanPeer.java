package org.nonos.mesh.gateway.service.web.mesh;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.link.BanStore;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Refuses all connections with that node from now on, even after a restart.")
final class BanPeer {

    private final BanStore bans;

    BanPeer(BanStore bans) {
        this.bans = bans;
    }

    @PutMapping("/bans/{node}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> ban(@PathVariable String node) {
        return Blocking.run(() -> {
            if (!bans.ban(Params.node(node))) {
                throw new CallFailure(
                        CallFailure.Kind.NO_ROOM,
                        ErrorCodes.RESOURCE_EXHAUSTED,
                        "At most " + BanStore.MOST + " nodes can be banned; unban some.");
            }
        });
    }
}
