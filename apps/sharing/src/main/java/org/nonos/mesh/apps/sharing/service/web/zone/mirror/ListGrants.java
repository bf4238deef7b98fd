package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.zone.GrantJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.MirrorService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Lists the storage that this node has granted: tickets, seeded zones and the quota for strangers.")
record ListGrants(MirrorService mirror) {

    @GetMapping("/mirror/grants")
    Mono<Page<GrantJson>> listGrants(
            @RequestParam(defaultValue = "50") int limit, @RequestParam(defaultValue = "") String cursor) {
        return ZoneCalls.page(
                () -> mirror.grants().stream()
                        .map(MirrorMapper::of)
                        .filter(it -> it.quotaBytes() > 0 || it.zones() > 0),
                GrantJson::grantId,
                limit,
                cursor);
    }
}
