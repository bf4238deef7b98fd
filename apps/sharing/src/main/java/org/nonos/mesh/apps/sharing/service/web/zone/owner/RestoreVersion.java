package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import java.util.concurrent.CompletableFuture;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Shares the files of that version again.")
record RestoreVersion(OwnerService owner) {

    @PostMapping("/zones/{zone}/history/{version}/restore")
    Mono<ZoneJson> restoreVersion(
            @PathVariable String zone,
            @PathVariable String version,
            @RequestParam(defaultValue = "false") boolean overwrite) {
        return Mono.fromFuture(() -> CompletableFuture.supplyAsync(
                        () -> ZoneMapper.of(owner.restore(zone, version, overwrite)), ZoneCalls.OWN_THREAD))
                .onErrorMap(ZoneFailure.class, ZoneCalls::failure);
    }
}
