package org.nonos.mesh.apps.hosting.service.web.run;

import java.time.Duration;
import org.nonos.mesh.admin.run.RunJson;
import org.nonos.mesh.apps.hosting.service.runtime.ProgramRun;
import org.nonos.mesh.apps.hosting.service.runtime.RunTable;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Returns one run.")
final class ShowRun {

    private final RunTable runs;

    ShowRun(RunTable runs) {
        this.runs = runs;
    }

    private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);

    @GetMapping("/runs/{id}")
    Mono<RunJson> one(@PathVariable String id, @RequestParam(defaultValue = "false") boolean wait) {
        ProgramRun run = runs.find(id);
        return Mono.fromFuture(run.result(), true)
                .take(wait ? LONGEST_WAIT : Duration.ZERO)
                .then(Mono.fromSupplier(() -> RunMapper.of(run)));
    }
}
