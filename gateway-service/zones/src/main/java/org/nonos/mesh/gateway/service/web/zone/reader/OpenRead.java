package org.nonos.mesh.gateway.service.web.zone.reader;

import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.admin.zone.TargetJson;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.zone.node.NodeRoles;
import org.nonos.mesh.zone.Resolution;
import org.nonos.mesh.zone.ZoneLink;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "looks a link or name up, and leaves no public trace. stale: an expired version will do; whole: all of the zone is fetched first, so that no mirror sees which part is read")
record OpenRead(NodeRoles roles) {

    @PostMapping("/reads")
    Mono<ReadJson> openRead(
            @RequestParam(defaultValue = "false") boolean stale,
            @RequestParam(defaultValue = "false") boolean whole,
            @RequestBody TargetJson body) {
        return ZoneCalls.call(() -> switch (roles.resolver().resolve(ZoneCalls.text(body), stale)) {
            case Resolution.Zone(ZoneLink link) ->
                ReadMapper.of(roles.reads().open(roles.resolver().find(link, stale), link.path(), whole));
            case Resolution.Target target -> ReadMapper.of(target);
            case Resolution.Pending _ -> throw new IllegalStateException("a label is unresolved");
        });
    }
}
