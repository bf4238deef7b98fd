package org.nonos.mesh.gateway.service.web.mesh;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.peer.PinJson;
import org.nonos.mesh.gateway.service.key.PinStore;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Paging;
import org.springframework.web.bind.annotation.GetMapping;

@ApiEndpoint(summary = "Lists the post-quantum keys that this node requires from other nodes, on a single page.")
record ListPins(PinStore store) {
    @GetMapping("/pins")
    Page<PinJson> listPins() {
        return Paging.of(store.table().all().stream()
                .map(pin -> new PinJson(
                        pin.node().onionAddress().text(),
                        pin.keyHash().hex(),
                        pin.source().id(),
                        pin.refusedLinks()))
                .toList());
    }
}
