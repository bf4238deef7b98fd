package org.nonos.mesh.apps.hosting.service.web.run;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.run.RunJson;
import org.nonos.mesh.apps.hosting.service.runtime.RunTable;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Paging;
import org.springframework.web.bind.annotation.GetMapping;

@ApiEndpoint(summary = "Lists the recent runs, newest first, on a single page.")
final class ListRuns {

    private final RunTable runs;

    ListRuns(RunTable runs) {
        this.runs = runs;
    }

    @GetMapping("/runs")
    Page<RunJson> list() {
        return Paging.of(runs.all().stream().map(RunMapper::of).toList());
    }
}
