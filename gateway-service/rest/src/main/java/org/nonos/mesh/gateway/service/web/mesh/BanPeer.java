package org.nonos.mesh.gateway.service.web.mesh;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.link.BanStore;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.gateway.service.web.ThisNode;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "[Bans](../spec/trust.md#bans-and-reports) a node, even across restarts. This node refuses all connections with it, and uses it neither as a relay nor as a holder.")
final class BanPeer {

    private final BanStore bans;
    private final ThisNode self;

    BanPeer(BanStore bans, ThisNode self) {
        this.self = self;
        this.bans = bans;
    }

    @PutMapping("/bans/{node}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> ban(@PathVariable String node) {
        if (Params.node(node).equals(self.nodeId())) {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "A node cannot ban itself.");
        }
        return Blocking.run(() -> {
            if (!bans.ban(Params.node(node))) {
                throw CallFailure.conflict(
                        ErrorCodes.LIMIT_REACHED, "At most " + BanStore.MOST + " nodes can be banned; unban some.");
            }
        });
    }
}
