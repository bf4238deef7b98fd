package org.nonos.mesh.gateway.service.web.follow;

import org.nonos.mesh.gateway.follow.FolderTable;
import org.nonos.mesh.gateway.service.follow.FollowMetrics;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Removes a folder from the list of follows and releases its copies. It does not stop the folder's command.")
record RemoveFolderFollow(FolderTable folders, FollowMetrics metrics) {
    @DeleteMapping("/follows/folders/{jobId}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> removeFolderFollow(@PathVariable String jobId) {
        return ZoneCalls.run(() -> {
            folders.unlist(jobId);
            metrics.refresh();
        });
    }
}
