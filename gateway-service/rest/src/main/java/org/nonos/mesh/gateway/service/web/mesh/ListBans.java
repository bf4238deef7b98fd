package org.nonos.mesh.gateway.service.web.mesh;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.peer.BanJson;
import org.nonos.mesh.gateway.service.link.BanStore;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Paging;
import org.springframework.web.bind.annotation.GetMapping;

@ApiEndpoint(summary = "Lists the nodes that the operator has banned, on a single page.")
final class ListBans {

    private final BanStore bans;

    ListBans(BanStore bans) {
        this.bans = bans;
    }

    @GetMapping("/bans")
    Page<BanJson> list() {
        return Paging.of(bans.all().stream()
                .map(it -> new BanJson(it.onionAddress().text()))
                .toList());
    }
}
