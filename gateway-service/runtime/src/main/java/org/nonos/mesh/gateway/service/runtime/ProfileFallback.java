package org.nonos.mesh.gateway.service.runtime;

import java.time.Duration;
import java.util.Optional;
import org.nonos.mesh.capsule.Engine;
import org.nonos.mesh.capsule.Invocation;
import org.nonos.mesh.capsule.RunDigest;
import org.nonos.mesh.capsule.RunProfile;
import org.nonos.mesh.capsule.SandboxMessage;

/**
 * Earlier releases check only records of profile 1. A run that may need nothing newer is therefore repeated in that profile, and the
 * repetition is recorded if it has the same result.
 */
final class ProfileFallback {
    /** A few seconds' worth; a longer run is not repeated. */
    private static final long MAX_STEPS = 1_000_000_000L;

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final SandboxPool sandboxes;

    ProfileFallback(SandboxPool sandboxes) {
        this.sandboxes = sandboxes;
    }

    /** The digest in profile 1, if it differs from the run's in nothing but the final memory. Blocks; repeats one run at a time. */
    synchronized Optional<RunDigest> inProfile1(ProgramRun run) {
        Invocation invocation = run.asked().invocation();
        RunDigest own = run.ended().orElseThrow().digest();
        if (own.steps() > MAX_STEPS
                || !run.asked().files().isEmpty()
                || !run.outputFiles().isEmpty()
                || !invocation.programName().equals(Invocation.DEFAULT_PROGRAM_NAME)) {
            return Optional.empty();
        }
        SandboxMessage.Run again = new SandboxMessage.Run(
                invocation.in(RunProfile.V1).within(own.steps()), run.asked().input(), Engine.QUICKEST);
        return sandboxes
                .describe(run.program())
                .then(sandboxes.ask(run.program(), again, TIMEOUT))
                .ofType(SandboxMessage.Ended.class)
                .filter(ended -> ended.trap().isEmpty() && ended.engine() != Engine.MIXED)
                .map(SandboxMessage.Ended::digest)
                .filter(other -> other.equals(
                        new RunDigest(own.output(), own.errors(), own.exitCode(), own.steps(), other.memory())))
                .onErrorComplete()
                .blockOptional();
    }
}
