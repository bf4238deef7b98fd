package org.nonos.mesh.apps.hosting.service.web.run;

import org.nonos.mesh.admin.run.RunJson;
import org.nonos.mesh.apps.hosting.service.runtime.ProgramRun;
import org.nonos.mesh.capsule.SandboxMessage;

/** Builds {@link RunJson}. */
final class RunMapper {

    private RunMapper() {}

    static RunJson of(ProgramRun run) {
        String state = !run.result().isDone() ? "running" : run.failure().isPresent() ? "failed" : "ended";
        return new RunJson(
                run.id(),
                run.program().hex(),
                state,
                run.ended()
                        .filter(it -> it.trap().isEmpty())
                        .map(SandboxMessage.Ended::exitCode)
                        .orElse(null),
                run.ended().map(SandboxMessage.Ended::steps).orElse(0L),
                run.asked().invocation().mostSteps(),
                run.failure().orElse(null),
                run.startedAtMillis(),
                run.outputFiles().entries().size());
    }
}
