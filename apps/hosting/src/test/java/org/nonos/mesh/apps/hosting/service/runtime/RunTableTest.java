package org.nonos.mesh.apps.hosting.service.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.capsule.Engine;
import org.nonos.mesh.capsule.RunFiles;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.protocol.wire.Bytes32;

class RunTableTest extends WithFakeRunners {
    private final RunTable runs = new RunTable(pool, () -> 7_999, new SimpleMeterRegistry());

    private ProgramRun start(int program, String allowed) {
        return runs.start(capsule(program), PLAIN, new byte[0], RunFiles.NONE, allowed, TIMEOUT)
                .blockOptional(TIMEOUT)
                .orElseThrow();
    }

    private ProgramRun finish(String allowed) {
        ProgramRun run = start(0, allowed);
        run.result().join();
        return run;
    }

    @Test
    void aThirdProgramIsRefusedUntilOneIsStopped() {
        result = Optional.empty();
        ProgramRun first = start(0, "");
        ProgramRun second = start(1, "");
        assertRefused(ErrorCodes.LAYER_BUSY, () -> start(2, ""));
        assertRefused(ErrorCodes.STILL_RUNNING, () -> runs.findFinished(first.id()));
        assertThat(runs.stop(capsule(2))).isFalse();
        assertThat(runs.stop(capsule(0))).isTrue();
        first.result().join();
        assertThat(runs.findFinished(first.id()).failure()).contains("it was stopped");
        ProgramRun third = start(2, "");
        assertThat(runs.running()).containsExactly(third, second);
    }

    @Test
    void theLast64RunsAreKept() {
        ProgramRun first = finish("");
        IntStream.range(1, 64).forEach(_ -> finish(""));
        assertThat(runs.find(first.id())).isSameAs(first);
        finish("");
        assertRefused(ErrorCodes.NO_SUCH_RUN, () -> runs.find(first.id()));
    }

    @Test
    void largeOutputsEvictRunsSooner() {
        result = Optional.of(ended(1_000_000, 10, Bytes32.ZERO));
        IntStream.range(0, 28).forEach(_ -> finish(""));
        assertThat(runs.all().size()).as("24 MiB, and the newest").isEqualTo(26);
    }

    @Test
    void aSiteIsNotRun() {
        opened = new SandboxMessage.Opened(CapsuleKind.SITE, false, false, 1, true);
        assertRefused(ErrorCodes.NOT_RUNNABLE, () -> start(0, ""));
    }

    @Test
    void allThatACapsuleAsksForMustBeAllowed() {
        opened = new SandboxMessage.Opened(CapsuleKind.PROGRAM, true, true, 1, true);
        assertRefused(ErrorCodes.NEEDS_PERMISSION, () -> start(0, "clock"));
        assertThat(finish("Random, clock").asked().invocation())
                .as("a fresh seed")
                .isNotEqualTo(finish("clock,random").asked().invocation());
    }

    @Test
    void withoutASandboxAProgramRunsOnlyWithConsentOrAProof() {
        opened = new SandboxMessage.Opened(CapsuleKind.PROGRAM, false, false, 1, false);
        SandboxMessage.Run recorded = new SandboxMessage.Run(PLAIN, new byte[0], Engine.QUICKEST);

        assertRefused(ErrorCodes.NEEDS_PERMISSION, () -> start(0, "clock,random"));
        assertRefused(ErrorCodes.NEEDS_PERMISSION, () -> runs.repeat(capsule(0), recorded, ""));
        assertThat(runs.all()).isEmpty();

        assertThat(finish("clock, unconfined").failure()).isEmpty();
        assertThat(finish(Permissions.ofProved("")).failure()).isEmpty();
        assertThat(runs.repeat(capsule(0), recorded, "unconfined").failure()).isEmpty();
    }

    @Test
    void aCapsuleGetsWholeSecondsAndNothingThatItDidNotAskFor() {
        assertThat(finish("clock,random").asked().invocation()).isEqualTo(PLAIN.at(0, Bytes32.ZERO));
        opened = new SandboxMessage.Opened(CapsuleKind.PROGRAM, true, false, 1, true);
        assertThat(start(1, "clock,random").asked().invocation()).isEqualTo(PLAIN.at(7_000_000_000L, Bytes32.ZERO));
    }
}
