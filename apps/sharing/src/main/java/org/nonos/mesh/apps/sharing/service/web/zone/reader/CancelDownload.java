package org.nonos.mesh.apps.sharing.service.web.zone.reader;

import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.ReaderService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Cancels the download, and refuses it for this read from now on.")
record CancelDownload(ReaderService reader, DownloadTable downloads) {

    @DeleteMapping("/reads/{id}/download")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> cancelDownload(@PathVariable String id) {
        return ZoneCalls.run(() -> downloads.of(reader.reads().require(id)).cancel());
    }
}
