package org.nonos.mesh.gateway.service.web.follow;

import java.util.Objects;
import org.nonos.mesh.admin.follow.NewReportJson;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.zone.node.ReportService;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Sends the report of `mesh follow --report` to the zone's directories and mirrors, and responds once another node has it.")
record SendFolderReport(ReportService reports) {
    @PutMapping("/follows/folders/{jobId}/report")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> sendFolderReport(@PathVariable String jobId, @RequestBody NewReportJson body) {
        return ZoneCalls.run(() -> reports.send(
                ReportMapper.folder(jobId),
                reports.labelOf(Objects.requireNonNullElse(body.target(), "")),
                ReportMapper.report(body),
                ReportMapper.silentAfterMillis(body)));
    }
}
