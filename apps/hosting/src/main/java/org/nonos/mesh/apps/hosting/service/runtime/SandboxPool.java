package org.nonos.mesh.apps.hosting.service.runtime;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.run.PreparationJson;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.capsule.sandbox.RunnerPipe;
import org.nonos.mesh.capsule.sandbox.Sandbox;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.proof.ProofPolicy;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** A sandbox for each capsule in use. One is kept for a while, since starting and compiling take far longer than most runs. */
public final class SandboxPool implements AutoCloseable {
    private static final int MOST = 10;
    private static final Duration PREPARING = Duration.ofSeconds(30);
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(5);

    private static final Finding UNAVAILABLE = Finding.warning(
            "GATEWAY-RUNTIME-UNAVAILABLE",
            "No process could be started to run a capsule in.",
            "If you use containers, check that the runtime container is running. Otherwise, check"
                    + " the node's log.");
    private static final Finding UNCONFINED = Finding.info(
            "GATEWAY-RUNTIME-UNCONFINED",
            "On this system, only the WebAssembly engine prevents a capsule from reading the files"
                    + " that its process can read.",
            "Run untrusted capsules only on Linux on x86-64, or in containers.");

    private record Ready(Sandbox sandbox, SandboxMessage.Opened opened) {}

    private static final class Slot {
        final PreparationProgress progress = new PreparationProgress();
        final CompletableFuture<Ready> ready;
        int users;
        long usedAtNanos;

        Slot(Function<PreparationProgress, Ready> prepare) {
            this.ready = CompletableFuture.supplyAsync(() -> prepare.apply(progress), Thread::startVirtualThread);
        }

        boolean isOver() {
            return ready.isDone()
                    && (ready.isCompletedExceptionally()
                            || !ready.join().sandbox().isAlive());
        }
    }

    private final CapsuleClient capsules;
    private final RunnerPipe.Origin runners;
    private final boolean inContainer;
    private final Findings findings;
    private final Map<Bytes32, Slot> slots = new HashMap<>();
    private final ProofPolicy proofs;

    /** @param inContainer whether the runners have a container of their own, without the node's keys */
    SandboxPool(
            CapsuleClient capsules,
            RunnerPipe.Origin runners,
            boolean inContainer,
            Findings findings,
            ProofPolicy proofs) {
        this.inContainer = inContainer;
        this.proofs = proofs;
        this.capsules = capsules;
        this.runners = runners;
        this.findings = findings;
    }

    static CallFailure notRunnable(String why) {
        return new CallFailure(
                CallFailure.Kind.UNPROCESSABLE, ErrorCodes.NOT_RUNNABLE, "The capsule cannot be run: " + why + ".");
    }

    /** What it is and asks for; fetches it if need be, and runs none of it. */
    public Mono<SandboxMessage.Opened> describe(Bytes32 id) {
        // A sandbox has a copy of its own, which outlasts the one that a denial deletes.
        return capsules.denial(id).flatMap(Mono::error).then(describeAllowed(id));
    }

    /** Refuses an unproved program that would have the node's rights after one fault of the engine, unless the operator allows that. */
    void requireConfinement(SandboxMessage.Opened capsule, String allowed) {
        if (needsConsent(capsule) && !Permissions.words(allowed).contains(Permissions.UNCONFINED)) {
            throw CallFailure.conflict(
                    ErrorCodes.NEEDS_PERMISSION,
                    "This system has no sandbox for programs, so a fault of the WebAssembly engine would expose the node's keys."
                            + " If you trust this program, add --allow unconfined (allow=unconfined over REST)."
                            + " Otherwise require a proof, or run it under Compose or on Linux on x86-64.");
        }
    }

    /** Returns all that the operator must allow before the capsule runs without a proof. */
    public List<String> permissions(SandboxMessage.Opened capsule) {
        return Stream.concat(
                        capsule.asks().stream(),
                        Stream.of(Permissions.UNCONFINED).filter(_ -> needsConsent(capsule)))
                .toList();
    }

    private boolean needsConsent(SandboxMessage.Opened capsule) {
        return !capsule.confined() && !inContainer && !proofs.guardsRunning();
    }

    /** Begins nothing. */
    public synchronized PreparationJson preparation(Bytes32 id) {
        Slot slot = slots.get(id);
        return slot == null || slot.isOver() ? PreparationProgress.NONE : slot.progress.view(slot.ready.isDone());
    }

    /** For a caller that has just asked the deny list. */
    Mono<SandboxMessage.Opened> describeAllowed(Bytes32 id) {
        return with(id, ready -> CompletableFuture.completedFuture(ready.opened()));
    }

    Mono<SandboxMessage> ask(Bytes32 id, SandboxMessage question, Duration patience) {
        return with(id, ready -> ready.sandbox().ask(question, patience));
    }

    /** What was begun goes on when its subscriber leaves. */
    private <T> Mono<T> with(Bytes32 id, Function<Ready, CompletableFuture<T>> work) {
        return Mono.fromFuture(
                () -> {
                    Slot slot = take(id);
                    return slot.ready.thenCompose(work).whenComplete((_, _) -> giveBack(slot));
                },
                true);
    }

    private synchronized Slot take(Bytes32 id) {
        slots.values().removeIf(Slot::isOver);
        if (!slots.containsKey(id) && slots.size() >= MOST) {
            kill(idle().min(Comparator.comparingLong(it -> it.getValue().usedAtNanos))
                    .orElseThrow(() -> CallFailure.busy(MOST + " capsules are already running; try again later."))
                    .getKey());
        }
        Slot slot = slots.computeIfAbsent(id, _ -> new Slot(progress -> capsules.leased(id, () -> open(id, progress))));
        slot.users++;
        return slot;
    }

    private synchronized void giveBack(Slot slot) {
        slot.users--;
        slot.usedAtNanos = System.nanoTime();
    }

    private Stream<Map.Entry<Bytes32, Slot>> idle() {
        return slots.entrySet().stream().filter(it -> it.getValue().users == 0);
    }

    private Ready open(Bytes32 id, PreparationProgress progress) {
        CapsuleView capsule = capsules.hold(id, SandboxMessage.MOST_CAPSULE_BYTES);
        proofs.checkRunnable(capsule);
        int length = (int) capsule.getLength();
        Sandbox sandbox = new Sandbox(start());
        SandboxMessage answer = sandbox.open(
                        length, runner -> capsules.copy(id, progress.loading(runner, length)), PREPARING)
                .join();
        if (answer instanceof SandboxMessage.Opened opened) {
            findings.when(!opened.confined(), UNCONFINED);
            return new Ready(sandbox, opened);
        }
        sandbox.close();
        throw notRunnable(failure(answer));
    }

    /** Why a run or a question did not end well, as a clause; empty for a run that ended by itself. */
    static String failure(SandboxMessage answer) {
        return switch (answer) {
            case SandboxMessage.Ended ended -> ended.trap();
            case SandboxMessage.Failed(String reason) when !reason.isEmpty() -> reason;
            default -> "its process gave an unexpected answer";
        };
    }

    private RunnerPipe start() {
        try {
            RunnerPipe pipe = runners.start();
            findings.clear(UNAVAILABLE.code());
            return pipe;
        } catch (IOException e) {
            LoggerFactory.getLogger(SandboxPool.class)
                    .warn("no process could be started to run capsules: {}", e.getMessage());
            findings.raise(UNAVAILABLE);
            throw CallFailure.away(UNAVAILABLE.sentence() + " " + UNAVAILABLE.remedy());
        }
    }

    /** With all that runs in it. */
    synchronized void kill(Bytes32 id) {
        Slot slot = slots.remove(id);
        if (slot != null) {
            slot.ready.thenAcceptAsync(ready -> ready.sandbox().close(), Thread::startVirtualThread);
        }
    }

    synchronized void sweep() {
        slots.values().removeIf(Slot::isOver);
        idle().filter(it -> System.nanoTime() - it.getValue().usedAtNanos > IDLE_NANOS)
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::kill);
    }

    synchronized List<Bytes32> capsuleIds() {
        return List.copyOf(slots.keySet());
    }

    synchronized int size() {
        return slots.size();
    }

    @Override
    public synchronized void close() {
        List.copyOf(slots.keySet()).forEach(this::kill);
    }
}
