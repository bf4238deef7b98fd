package org.nonos.mesh.gateway.service.web.mesh;

import org.nonos.mesh.gateway.service.link.BanStore;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Page;
import org.springframework.web.bind.annotation.GetMapping;

@ApiEndpoint(summary = "the nodes that the operator has banned, on one page")
final class ListBans {

    private final BanStore bans;

    ListBans(BanStore bans) {
        this.bans = bans;
    }

    record BanJson(String onionAddress) {}

    @GetMapping("/bans")
    Page<BanJson> list() {
        return Page.of(bans.all().stream()
                .map(it -> new BanJson(it.onionAddress().text()))
                .toList());
    }
}
