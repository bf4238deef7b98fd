package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Ends the link, tells the mirrors to delete the files, and ends the serving of the zone's releases.")
record WithdrawZone(OwnerService owner) {

    @PostMapping("/zones/{zone}/withdraw")
    Mono<ZoneJson> withdrawZone(@PathVariable String zone) {
        return ZoneCalls.call(() -> ZoneMapper.of(owner.withdraw(zone)));
    }
}
