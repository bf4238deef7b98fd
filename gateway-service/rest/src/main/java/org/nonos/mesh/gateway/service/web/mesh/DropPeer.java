package org.nonos.mesh.gateway.service.web.mesh;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;

@ApiEndpoint(summary = "Closes the connection. Either node may connect again.")
final class DropPeer {

    private final Links links;

    DropPeer(Links links) {
        this.links = links;
    }

    @DeleteMapping("/peers/{node}/link")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void drop(@PathVariable String node) {
        links.find(Params.node(node))
                .orElseThrow(() -> CallFailure.notFound(ErrorCodes.NOT_FOUND, "There is no link with that node."))
                .close(LinkEnd.DROPPED);
    }
}
