package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import java.util.Set;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Lists the zones that this node owns. It needs the admin token.", adminOnly = true)
record ListZones(OwnerService owner) {

    @GetMapping("/zones")
    Mono<Page<ZoneJson>> listZones(
            @RequestParam(defaultValue = "50") int limit, @RequestParam(defaultValue = "") String cursor) {
        Set<Bytes32> zones = owner.zones();
        return ZoneCalls.pageOfZones(
                zones, zone -> owner.find(zone).map(ZoneMapper::of), ZoneJson::zoneId, zones::size, limit, cursor);
    }
}
