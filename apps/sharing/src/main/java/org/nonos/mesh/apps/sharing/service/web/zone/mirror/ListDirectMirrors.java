package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.zone.DirectMirrorJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Lists the mirrors that are used without relays. It needs the admin token.", adminOnly = true)
record ListDirectMirrors(OwnerService owner) {

    @GetMapping("/direct-mirrors")
    Mono<Page<DirectMirrorJson>> listDirectMirrors(
            @RequestParam(defaultValue = "50") int limit, @RequestParam(defaultValue = "") String cursor) {
        return ZoneCalls.page(
                () -> owner.directMirrors().stream()
                        .map(it -> new DirectMirrorJson(it.onionAddress().text())),
                DirectMirrorJson::node,
                limit,
                cursor);
    }
}
