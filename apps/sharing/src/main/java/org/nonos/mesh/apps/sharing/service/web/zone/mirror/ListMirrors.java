package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.zone.MirrorJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Lists the mirrors whose tickets this node has.")
record ListMirrors(OwnerService owner) {

    @GetMapping("/mirrors")
    Mono<Page<MirrorJson>> listMirrors(
            @RequestParam(defaultValue = "50") int limit, @RequestParam(defaultValue = "") String cursor) {
        return ZoneCalls.page(() -> owner.mirrors().stream().map(MirrorMapper::of), MirrorJson::node, limit, cursor);
    }
}
