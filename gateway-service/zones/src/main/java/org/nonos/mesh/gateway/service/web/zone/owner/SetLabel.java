package org.nonos.mesh.gateway.service.web.zone.owner;

import org.nonos.mesh.admin.zone.TargetJson;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.gateway.zone.node.OwnerService;
import org.nonos.mesh.zone.Label;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Points a label to a zone, capsule, service or node. The zone is created if its name is new.")
record SetLabel(OwnerService owner) {

    @PutMapping("/zones/{zone}/labels/{label}")
    Mono<ZoneJson> setLabel(@PathVariable String zone, @PathVariable String label, @RequestBody TargetJson body) {
        return ZoneCalls.call(() -> ZoneMapper.of(owner.setLabel(
                zone, ZoneFailure.require(Label.parse(label), ZoneFailure.Reason.BAD_LINK), ZoneCalls.text(body))));
    }
}
