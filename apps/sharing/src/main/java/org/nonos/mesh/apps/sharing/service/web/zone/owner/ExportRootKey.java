package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import java.util.Base64;
import org.nonos.mesh.admin.zone.RootKeyJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Returns the zone's unencrypted root key, which should be kept offline.")
record ExportRootKey(OwnerService owner) {

    @PostMapping("/zones/{zone}/root")
    Mono<RootKeyJson> exportRootKey(@PathVariable String zone) {
        return ZoneCalls.call(() -> new RootKeyJson(
                Base64.getEncoder().encodeToString(owner.rootKey(zone).encodeSecret())));
    }
}
