package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import org.nonos.mesh.admin.zone.DenyListJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.MirrorService;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Removes entries from the deny list.")
record RemoveDenied(MirrorService mirror, LayerCalls layers) {

    @PostMapping("/denied/remove")
    Mono<DenyListJson> removeDenied(@RequestBody DenyListJson body) {
        return ZoneCalls.call(() -> new DenyLists(mirror, layers).change(body, false));
    }
}
