package org.nonos.mesh.gateway.service.web.zone.mirror;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.zone.MirroredZoneJson;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.zone.node.NodeRoles;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "the zones that this node stores for others")
record ListMirroredZones(NodeRoles roles) {

    @GetMapping("/mirror/zones")
    Mono<Page<MirroredZoneJson>> listMirroredZones(
            @RequestParam(defaultValue = "50") int limit, @RequestParam(defaultValue = "") String cursor) {
        return ZoneCalls.pageOfZones(
                roles.mirror().zones(),
                zone -> MirrorMapper.zone(roles, zone),
                MirroredZoneJson::zoneId,
                () -> roles.mirror().ledger().total().zones(),
                limit,
                cursor);
    }
}
