package org.nonos.mesh.gateway.service.web.zone.job;

import org.nonos.mesh.admin.zone.JobJson;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Reports a job. The job's command repeats this call every 30 seconds.")
record ReportJob(JobTable jobs) {

    @PostMapping("/jobs")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> reportJob(@RequestBody JobJson body) {
        return ZoneCalls.run(() -> jobs.put(body));
    }
}
