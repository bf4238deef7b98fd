package org.nonos.mesh.apps.releases.service.web.job;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.zone.JobJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Lists the watch and follow jobs that commands have reported. It needs the admin token.",
        adminOnly = true)
@Import(JobTable.class)
record ListJobs(JobTable jobs) {

    @GetMapping("/jobs")
    Mono<Page<JobJson>> listJobs(
            @RequestParam(defaultValue = "50") int limit, @RequestParam(defaultValue = "") String cursor) {
        return ZoneCalls.page(() -> jobs.all().stream(), JobJson::jobId, limit, cursor);
    }
}
