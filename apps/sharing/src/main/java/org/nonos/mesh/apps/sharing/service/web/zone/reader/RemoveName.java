package org.nonos.mesh.apps.sharing.service.web.zone.reader;

import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.ReaderService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.zone.Petname;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Removes a local name (petname).")
record RemoveName(ReaderService reader) {

    @DeleteMapping("/names/{name}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> removeName(@PathVariable String name) {
        return ZoneCalls.run(
                () -> reader.removeName(ZoneFailure.require(Petname.parse(name), ZoneFailure.Reason.BAD_LINK)));
    }
}
