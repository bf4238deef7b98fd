package org.nonos.mesh.gateway.service.web.zone.reader;

import org.nonos.mesh.admin.zone.DownloadJson;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.zone.node.NodeRoles;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "how far that download has come; admin token only", adminOnly = true)
record ShowDownload(NodeRoles roles, DownloadTable downloads) {

    @GetMapping("/reads/{id}/progress")
    Mono<DownloadJson> showDownload(@PathVariable String id) {
        return ZoneCalls.call(() -> downloads.of(roles.reads().require(id)).toJson());
    }
}
