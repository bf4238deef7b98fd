package org.nonos.mesh.apps.sharing.service.web.zone.reader;

import org.nonos.mesh.admin.zone.NameJson;
import org.nonos.mesh.admin.zone.TargetJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.ReaderService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.zone.Petname;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Gives a link a local name (petname). The status is 409 `name-taken` if the name already"
                + " refers to another zone, unless `replace=true`.")
record AddName(ReaderService reader) {

    @PutMapping("/names/{name}")
    Mono<NameJson> addName(
            @PathVariable String name,
            @RequestParam(defaultValue = "false") boolean replace,
            @RequestBody TargetJson body) {
        return ZoneCalls.call(() -> ReadMapper.of(reader.addName(
                ZoneFailure.require(Petname.parse(name), ZoneFailure.Reason.BAD_LINK), ZoneCalls.text(body), replace)));
    }
}
