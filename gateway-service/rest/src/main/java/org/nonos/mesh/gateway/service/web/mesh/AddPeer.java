package org.nonos.mesh.gateway.service.web.mesh;

import java.util.List;
import java.util.Objects;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.peer.NewLinkJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.TypedEndpoints;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;

@ApiEndpoint(summary = "Connects to the node at the given endpoint. A `GET` request shows the result.")
final class AddPeer {

    private final Links links;

    AddPeer(Links links) {
        this.links = links;
    }

    private static final int USUAL_PORT = 40511;

    @PutMapping("/peers/{node}/link")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void add(@PathVariable String node, @RequestBody NewLinkJson asked) {
        List<String> endpoints = TypedEndpoints.read(
                        List.of(Objects.requireNonNullElse(asked.endpoint(), "")), USUAL_PORT)
                .asOptional()
                .orElse(List.of())
                .stream()
                .map(Endpoint::text)
                .toList();
        if (endpoints.isEmpty()) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST, "endpoint must be a host and a port, such as 192.0.2.1:40511.");
        }
        links.dial(Params.node(node), endpoints, endpoints);
    }
}
