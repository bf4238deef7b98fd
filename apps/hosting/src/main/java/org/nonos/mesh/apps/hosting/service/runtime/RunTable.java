package org.nonos.mesh.apps.hosting.service.runtime;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.capsule.Engine;
import org.nonos.mesh.capsule.Invocation;
import org.nonos.mesh.capsule.RunFiles;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.protocol.wire.Bytes32;
import reactor.core.publisher.Mono;

/** The runs of programs: those under way, and the last that ended, in memory. */
public final class RunTable {
    /** Of one run. */
    public static final Duration LONGEST = Duration.ofSeconds(60);

    private static final int MOST_AT_ONCE = 2;
    private static final int MOST_KEPT = 64;
    private static final long MOST_KEPT_BYTES = 24 << 20;

    private final SandboxPool sandboxes;
    private final LongSupplier clock;
    private final Counter ended;
    private final Counter failed;
    private final Deque<ProgramRun> newestFirst = new ArrayDeque<>();

    RunTable(SandboxPool sandboxes, LongSupplier clock, MeterRegistry registry) {
        this.sandboxes = sandboxes;
        this.clock = clock;
        this.ended = counter(registry, "ended");
        this.failed = counter(registry, "failed");
    }

    private static Counter counter(MeterRegistry registry, String outcome) {
        return Counter.builder("mesh.gateway.runs")
                .description("Runs of program capsules")
                .tag("outcome", outcome)
                .register(registry);
    }

    /** Answers once the program is here and has begun. */
    public Mono<ProgramRun> start(
            Bytes32 program, Invocation invocation, byte[] input, RunFiles files, String allowed, Duration patience) {
        return sandboxes.describe(program).map(opened -> {
            Permissions.require(opened, allowed);
            sandboxes.requireConfinement(opened, allowed);
            return begin(
                    program,
                    opened,
                    new SandboxMessage.Run(
                            Permissions.grant(opened, invocation, clock.getAsLong()), input, Engine.QUICKEST, files),
                    patience);
        });
    }

    /** With the clock and seed of a record; blocks until it is over. */
    ProgramRun repeat(Bytes32 program, SandboxMessage.Run asked, String allowed) {
        SandboxMessage.Opened opened =
                sandboxes.describe(program).blockOptional().orElseThrow();
        sandboxes.requireConfinement(opened, allowed);
        ProgramRun run = begin(program, opened, asked, LONGEST);
        run.result().join();
        return run;
    }

    private synchronized ProgramRun begin(
            Bytes32 program, SandboxMessage.Opened opened, SandboxMessage.Run asked, Duration patience) {
        if (opened.kind() != CapsuleKind.PROGRAM) {
            throw SandboxPool.notRunnable("it is made for browsers, so serve it with mesh capsule start");
        }
        if (running().size() >= MOST_AT_ONCE) {
            throw CallFailure.busy(MOST_AT_ONCE + " programs are already running; try again when one has finished.");
        }
        forgetOldest();
        CompletableFuture<SandboxMessage> result = new CompletableFuture<>();
        newestFirst.addFirst(
                new ProgramRun(UUID.randomUUID().toString(), program, opened, asked, clock.getAsLong(), result));
        sandboxes
                .ask(program, asked, patience)
                .onErrorResume(e -> Mono.just(new SandboxMessage.Failed(String.valueOf(e.getMessage()))))
                .doOnNext(it -> (SandboxPool.failure(it).isEmpty() ? ended : failed).increment())
                .subscribe(result::complete);
        return newestFirst.getFirst();
    }

    private void forgetOldest() {
        for (ProgramRun oldest : all().reversed()) {
            boolean tooMuch = newestFirst.size() >= MOST_KEPT
                    || newestFirst.stream().mapToLong(ProgramRun::keptBytes).sum() > MOST_KEPT_BYTES;
            if (tooMuch && oldest.result().isDone()) {
                newestFirst.remove(oldest);
            }
        }
    }

    /** The newest first. */
    public synchronized List<ProgramRun> all() {
        return List.copyOf(newestFirst);
    }

    List<ProgramRun> running() {
        return all().stream().filter(run -> !run.result().isDone()).toList();
    }

    /** @throws CallFailure where there is none */
    public ProgramRun find(String id) {
        return all().stream()
                .filter(run -> run.id().equals(Params.word(id)))
                .findFirst()
                .orElseThrow(() -> CallFailure.notFound(
                        ErrorCodes.NO_SUCH_RUN, "This node has no run with that id. It remembers only recent runs."));
    }

    /** @throws CallFailure where there is none, or it is still running */
    public ProgramRun findFinished(String id) {
        ProgramRun run = find(id);
        if (!run.result().isDone()) {
            throw CallFailure.conflict(ErrorCodes.STILL_RUNNING, "The run has not ended. Wait for it, and try again.");
        }
        return run;
    }

    /** Ends all runs of a program, which share a process; false where there is none. */
    public boolean stop(Bytes32 program) {
        boolean runs = running().stream().anyMatch(run -> run.program().equals(program));
        if (runs) {
            sandboxes.kill(program);
        }
        return runs;
    }
}
