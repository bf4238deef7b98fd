package org.nonos.mesh.apps.sharing.service.web.zone.reader;

import org.nonos.mesh.admin.zone.DownloadJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.ReaderService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Returns the progress of the download. It needs the admin token.", adminOnly = true)
record ShowDownload(ReaderService reader, DownloadTable downloads) {

    @GetMapping("/reads/{id}/progress")
    Mono<DownloadJson> showDownload(@PathVariable String id) {
        return ZoneCalls.call(() -> downloads.of(reader.reads().require(id)).toJson());
    }
}
