package org.nonos.mesh.gateway.service.web.follow;

import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.zone.node.ReportService;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Tells the publisher in the background that a folder no longer follows, if that folder has reported.")
record SignOffFolder(ReportService reports) {
    @DeleteMapping("/follows/folders/{jobId}/report")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> signOffFolder(@PathVariable String jobId) {
        return ZoneCalls.run(() -> reports.signOff(ReportMapper.folder(jobId)));
    }
}
