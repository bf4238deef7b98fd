package org.nonos.mesh.gateway.service.web.mesh;

import java.util.Objects;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.peer.NewPeerNameJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.link.PeerNames;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Gives a node a name, which the page and `mesh` then show. No other node learns it."
                + " The status is 409 `name-taken` if another node has that name.")
record NamePeer(PeerNames names) {

    @PutMapping("/peer-names/{node}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> name(@PathVariable String node, @RequestBody NewPeerNameJson asked) {
        return Blocking.run(() -> {
            switch (names.name(Params.node(node), Objects.requireNonNullElse(asked.name(), ""))) {
                case NAMED -> {}
                case MALFORMED -> throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, PeerNames.RULE);
                case TAKEN ->
                    throw new CallFailure(
                            CallFailure.Kind.CONFLICT,
                            ErrorCodes.NAME_TAKEN,
                            "Another node has that name. Choose a different one, or first remove it with mesh peers unname.");
                case FULL ->
                    throw CallFailure.conflict(
                            ErrorCodes.LIMIT_REACHED,
                            "At most " + PeerNames.MAX_NAMES + " nodes can have names; remove some.");
            }
        });
    }
}
