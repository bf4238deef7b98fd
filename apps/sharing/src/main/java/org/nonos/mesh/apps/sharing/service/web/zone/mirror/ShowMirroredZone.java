package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import org.nonos.mesh.admin.zone.MirroredZoneJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.MirrorService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Returns one zone that this node stores for others, by name or `zoneId`. It needs the"
                + " admin token.",
        adminOnly = true)
record ShowMirroredZone(MirrorService mirror) {

    @GetMapping("/mirror/zones/{id}")
    Mono<MirroredZoneJson> showMirroredZone(@PathVariable String id) {
        return ZoneCalls.call(() -> MirrorMapper.of(mirror.show(id)));
    }
}
