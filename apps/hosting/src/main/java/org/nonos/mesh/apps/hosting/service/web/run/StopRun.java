package org.nonos.mesh.apps.hosting.service.web.run;

import org.nonos.mesh.apps.hosting.service.runtime.ProgramRun;
import org.nonos.mesh.apps.hosting.service.runtime.RunTable;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;

@ApiEndpoint(summary = "Stops the run, and any other run of the same program.")
final class StopRun {

    private final RunTable runs;

    StopRun(RunTable runs) {
        this.runs = runs;
    }

    @DeleteMapping("/runs/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void stop(@PathVariable String id) {
        ProgramRun run = runs.find(id);
        if (!run.result().isDone()) {
            runs.stop(run.program());
        }
    }
}
