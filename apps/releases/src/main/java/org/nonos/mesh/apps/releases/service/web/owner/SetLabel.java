package org.nonos.mesh.apps.releases.service.web.owner;

import java.util.Optional;
import org.nonos.mesh.admin.zone.TargetJson;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.apps.releases.label.MoveOptions;
import org.nonos.mesh.apps.releases.node.ReleaseService;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.service.web.zone.owner.ZoneMapper;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.zone.Label;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Points a label to a zone, capsule, service or node. The zone is created if its name is new. A"
                + " capsule may be given by its short id.")
record SetLabel(ReleaseService releases) {

    @PutMapping("/zones/{zone}/labels/{label}")
    Mono<ZoneJson> setLabel(
            @PathVariable String zone,
            @PathVariable String label,
            @RequestParam(defaultValue = "false") boolean allowMissing,
            @RequestParam(defaultValue = "false") boolean allowShrink,
            @RequestParam(defaultValue = "false") boolean noPatches,
            @RequestBody TargetJson body) {
        MoveOptions options = new MoveOptions(Optional.empty(), allowShrink, false, allowMissing);
        return ZoneCalls.cancellable(cancelled -> ZoneMapper.of(releases.setLabel(
                zone,
                ZoneFailure.require(Label.parse(label), ZoneFailure.Reason.BAD_LINK),
                ZoneCalls.text(body),
                options.withPatches(!noPatches, cancelled))));
    }
}
