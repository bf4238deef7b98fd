package org.nonos.mesh.gateway.service.web.zone.job;

import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Removes a job from the list.")
record RemoveJob(JobTable jobs) {

    @DeleteMapping("/jobs/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> removeJob(@PathVariable String id) {
        return ZoneCalls.run(() -> jobs.remove(id));
    }
}
