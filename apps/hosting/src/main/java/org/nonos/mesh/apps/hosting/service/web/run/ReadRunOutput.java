package org.nonos.mesh.apps.hosting.service.web.run;

import org.nonos.mesh.apps.hosting.service.runtime.ProgramRun;
import org.nonos.mesh.apps.hosting.service.runtime.RunTable;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

@ApiEndpoint(
        summary = "Returns the run's standard output, or its standard error with `errors=true`. The status"
                + " is 409 `still-running` until the run ends.")
final class ReadRunOutput {

    private final RunTable runs;

    ReadRunOutput(RunTable runs) {
        this.runs = runs;
    }

    @GetMapping("/runs/{id}/output")
    ResponseEntity<byte[]> output(@PathVariable String id, @RequestParam(defaultValue = "false") boolean errors) {
        ProgramRun run = runs.findFinished(id);
        return ResponseEntity.ok()
                .contentType(MediaType.APPLICATION_OCTET_STREAM)
                .body(run.ended().map(it -> errors ? it.errors() : it.output()).orElse(new byte[0]));
    }
}
