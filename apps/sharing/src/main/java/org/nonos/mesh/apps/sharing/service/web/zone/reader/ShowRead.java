package org.nonos.mesh.apps.sharing.service.web.zone.reader;

import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.ReaderService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Returns the progress of the read, and the reason if a download failed. It needs the admin token.",
        adminOnly = true)
record ShowRead(ReaderService reader) {

    @GetMapping("/reads/{id}")
    Mono<ReadJson> showRead(@PathVariable String id) {
        return ZoneCalls.call(
                () -> ReadMapper.of(reader.reads().require(id), reader.reads().confirmedTimeMillis()));
    }
}
