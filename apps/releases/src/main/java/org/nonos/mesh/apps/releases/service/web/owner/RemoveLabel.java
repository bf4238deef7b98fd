package org.nonos.mesh.apps.releases.service.web.owner;

import org.nonos.mesh.apps.releases.node.ReleaseService;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.zone.Label;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Removes a label.")
record RemoveLabel(ReleaseService releases) {

    @DeleteMapping("/zones/{zone}/labels/{label}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> removeLabel(@PathVariable String zone, @PathVariable String label) {
        return ZoneCalls.run(
                () -> releases.removeLabel(zone, ZoneFailure.require(Label.parse(label), ZoneFailure.Reason.BAD_LINK)));
    }
}
