package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import org.nonos.mesh.admin.zone.TargetJson;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Finds one of this node's zones by link, name or `zoneId`.")
record FindZone(OwnerService owner) {

    @PostMapping("/zones/find")
    Mono<ZoneJson> findZone(@RequestBody TargetJson body) {
        return ZoneCalls.call(() -> ZoneMapper.of(owner.show(ZoneCalls.text(body))));
    }
}
