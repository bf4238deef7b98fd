package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import java.util.Optional;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.zone.RootKeyJson;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.apps.sharing.zone.node.TypedNames;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneRecovery;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Replaces the working key. With a new name, this node takes the zone over.")
record RotateZone(OwnerService owner) {

    @PostMapping("/zones/{zone}/rotate")
    Mono<ZoneJson> rotateZone(
            @PathVariable String zone,
            @RequestParam(defaultValue = "false") boolean adopt,
            @RequestParam(defaultValue = "false") boolean overwrite,
            @RequestBody RootKeyJson body) {
        if (adopt && overwrite) {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "Choose either adopt or overwrite.");
        }
        ZoneRecovery.Choice otherwise = overwrite ? ZoneRecovery.Choice.OVERWRITE : ZoneRecovery.Choice.NONE;
        return ZoneCalls.call(() -> ZoneMapper.of(owner.rotate(
                zone,
                Optional.ofNullable(body.key()).map(TypedNames::rootKey),
                adopt ? ZoneRecovery.Choice.ADOPT : otherwise)));
    }
}
