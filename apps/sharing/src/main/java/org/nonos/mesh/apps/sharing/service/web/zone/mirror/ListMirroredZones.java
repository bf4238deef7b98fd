package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.zone.MirroredZoneJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.MirrorService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Lists the zones that this node stores for others.")
record ListMirroredZones(MirrorService mirror) {

    @GetMapping("/mirror/zones")
    Mono<Page<MirroredZoneJson>> listMirroredZones(
            @RequestParam(defaultValue = "50") int limit, @RequestParam(defaultValue = "") String cursor) {
        return ZoneCalls.pageOfZones(
                mirror.zones(),
                zone -> mirror.find(zone).map(MirrorMapper::of),
                MirroredZoneJson::zoneId,
                mirror::storedZones,
                limit,
                cursor);
    }
}
