package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Makes the current version last longer.")
record RenewZone(OwnerService owner) {

    @PostMapping("/zones/{zone}/renew")
    Mono<ZoneJson> renewZone(@PathVariable String zone, @RequestParam(required = false) @Nullable Long seconds) {
        return ZoneCalls.call(() ->
                ZoneMapper.of(owner.renew(zone, Optional.ofNullable(seconds).map(TimeUnit.SECONDS::toMillis))));
    }
}
