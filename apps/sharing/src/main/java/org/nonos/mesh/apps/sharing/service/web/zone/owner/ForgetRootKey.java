package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Deletes this node's copy of the root key.")
record ForgetRootKey(OwnerService owner) {

    @DeleteMapping("/zones/{zone}/root")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> forgetRootKey(@PathVariable String zone) {
        return ZoneCalls.run(() -> owner.forgetRootKey(zone));
    }
}
