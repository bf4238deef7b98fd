package org.nonos.mesh.gateway.service.web.zone.owner;

import java.util.Optional;
import org.nonos.mesh.admin.zone.TargetJson;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.gateway.zone.node.NodeRoles;
import org.nonos.mesh.gateway.zone.owner.ZoneOwner;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.LabelTarget;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "points a label to a zone, capsule, service or node; a new name makes a zone")
record SetLabel(NodeRoles roles) {

    @PutMapping("/zones/{zone}/labels/{label}")
    Mono<ZoneJson> setLabel(@PathVariable String zone, @PathVariable String label, @RequestBody TargetJson body) {
        return ZoneCalls.call(() -> {
            Label parsed = ZoneFailure.require(Label.parse(label), ZoneFailure.Reason.BAD_LINK);
            LabelTarget value = roles.typed().target(ZoneCalls.text(body));
            ZoneOwner.Target target = roles.typed()
                    .owned(zone)
                    .map(it -> ZoneOwner.target(it))
                    .orElseGet(() -> roles.owner().target(Optional.of(roles.ownName(zone))));
            return ZoneMapper.placed(roles, roles.owner().setLabel(target, parsed, Optional.of(value)));
        });
    }
}
