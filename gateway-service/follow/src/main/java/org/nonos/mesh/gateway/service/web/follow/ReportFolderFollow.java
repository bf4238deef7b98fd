package org.nonos.mesh.gateway.service.web.follow;

import org.nonos.mesh.admin.follow.FolderReportJson;
import org.nonos.mesh.gateway.service.follow.FolderFollows;
import org.nonos.mesh.gateway.service.follow.FollowMetrics;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Reports how the folder of a running `mesh follow` stands. The command repeats this call every 30 seconds.")
record ReportFolderFollow(FolderFollows folders, FollowMetrics metrics) {
    @PutMapping("/follows/folders/{jobId}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> reportFolderFollow(@PathVariable String jobId, @RequestBody FolderReportJson body) {
        return ZoneCalls.run(() -> {
            try {
                folders.put(jobId, body);
            } finally {
                metrics.refresh();
            }
        });
    }
}
