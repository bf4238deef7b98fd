package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import org.nonos.mesh.admin.zone.DenyListJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.MirrorService;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Deletes zones and capsules, and refuses to store, list or read them from now on.")
record AddDenied(MirrorService mirror, LayerCalls layers) {

    @PostMapping("/denied")
    Mono<DenyListJson> addDenied(@RequestBody DenyListJson body) {
        return ZoneCalls.call(() -> new DenyLists(mirror, layers).change(body, true));
    }
}
