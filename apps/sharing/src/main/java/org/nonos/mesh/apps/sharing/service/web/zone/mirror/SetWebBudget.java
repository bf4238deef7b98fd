package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import org.nonos.mesh.admin.zone.GrantJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.MirrorService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Sets how many bytes browsers may download from a ticket's zones in a month. With 0,"
                + " browsers are not served.")
record SetWebBudget(MirrorService mirror) {
    @PutMapping("/mirror/grants/{id}/web")
    Mono<GrantJson> setWebBudget(@PathVariable String id, @RequestParam long webBytes) {
        return ZoneCalls.call(() ->
                MirrorMapper.of(mirror.setWebBudget(MirrorMapper.grant(mirror, id), MirrorMapper.traffic(webBytes))));
    }
}
