package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import org.nonos.mesh.admin.zone.RecoveryJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "After a backup has been restored, gets from the invited mirrors the keys of named zones"
                + " that were created after that backup.")
record RecoverKeys(OwnerService owner) {

    @PostMapping("/zones/recover")
    Mono<RecoveryJson> recoverKeys() {
        return ZoneCalls.call(() -> new RecoveryJson(owner.recoverKeys()));
    }
}
