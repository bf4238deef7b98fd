package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import org.nonos.mesh.admin.zone.GrantJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.MirrorService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Changes a quota. The id `open` opens the mirror to strangers.")
record SetQuota(MirrorService mirror) {

    @PutMapping("/mirror/grants/{id}")
    Mono<GrantJson> setQuota(@PathVariable String id, @RequestParam long quotaBytes) {
        return ZoneCalls.call(
                () -> MirrorMapper.of(mirror.setQuota(MirrorMapper.grant(mirror, id), MirrorMapper.quota(quotaBytes))));
    }
}
