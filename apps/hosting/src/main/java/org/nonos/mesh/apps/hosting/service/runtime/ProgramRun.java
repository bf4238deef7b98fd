package org.nonos.mesh.apps.hosting.service.runtime;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.nonos.mesh.capsule.RunFiles;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.protocol.wire.Bytes32;

/** One run of a program on this node, under way or over. */
public record ProgramRun(
        String id,
        Bytes32 program,
        SandboxMessage.Opened opened,
        SandboxMessage.Run asked,
        long startedAtMillis,
        CompletableFuture<SandboxMessage> result) {

    /** Also after a trap; empty while it runs, and where its process was lost. */
    public Optional<SandboxMessage.Ended> ended() {
        return result.isDone() && result.join() instanceof SandboxMessage.Ended it ? Optional.of(it) : Optional.empty();
    }

    /** Why it did not end by itself, as a clause. */
    public Optional<String> failure() {
        return result.isDone()
                ? Optional.of(SandboxPool.failure(result.join())).filter(it -> !it.isEmpty())
                : Optional.empty();
    }

    /** Empty unless it ended by itself. */
    public RunFiles outputFiles() {
        return ended().map(SandboxMessage.Ended::files).orElse(RunFiles.NONE);
    }

    long keptBytes() {
        return asked.files().encodedBytes()
                + outputFiles().encodedBytes()
                + asked.input().length
                + ended().map(it -> (long) it.output().length + it.errors().length)
                        .orElse(0L);
    }
}
