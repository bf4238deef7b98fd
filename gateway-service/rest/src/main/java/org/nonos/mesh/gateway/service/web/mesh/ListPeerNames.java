package org.nonos.mesh.gateway.service.web.mesh;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.peer.PeerNameJson;
import org.nonos.mesh.gateway.service.link.PeerNames;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Paging;
import org.springframework.web.bind.annotation.GetMapping;

@ApiEndpoint(summary = "Lists the names that the operator has given to nodes, on a single page.")
record ListPeerNames(PeerNames names) {

    @GetMapping("/peer-names")
    Page<PeerNameJson> list() {
        return Paging.of(names.all().entrySet().stream()
                .map(it -> new PeerNameJson(it.getKey().onionAddress().text(), it.getValue()))
                .toList());
    }
}
