package org.nonos.mesh.gateway.service.web.mesh;

import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.link.PeerNames;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Removes the name that the operator has given to a node.")
record UnnamePeer(PeerNames names) {

    @DeleteMapping("/peer-names/{node}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> unname(@PathVariable String node) {
        return Blocking.run(() -> names.remove(Params.node(node)));
    }
}
