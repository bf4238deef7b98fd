package org.nonos.mesh.capsule.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.capsule.Engine;
import org.nonos.mesh.capsule.Invocation;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.capsule.TestModules;

@Tag("slow")
class SandboxTest {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** Whatever the JVM opens only when it is first needed must be open before the runner is confined. */
    @Test
    void aConfinedRunnerCompilesAndRunsAProgram(@TempDir Path scratch) throws Exception {
        try (Sandbox sandbox = new Sandbox(new ChildProcesses(scratch).start())) {
            greets(sandbox);
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
    void aRunnerStartsFromItsCacheAndIsConfinedAllTheSame(@TempDir Path scratch) throws Exception {
        ChildProcesses children = new ChildProcesses(scratch);
        children.recordCache();
        List<ProcessHandle> others = ProcessHandle.current().children().toList();
        try (Sandbox sandbox = new Sandbox(children.start())) {
            ProcessHandle runner = ProcessHandle.current()
                    .children()
                    .filter(it -> !others.contains(it))
                    .findFirst()
                    .orElseThrow();
            assertThat(greets(sandbox).confined()).isTrue();
            assertThat(Files.readString(Path.of("/proc/" + runner.pid() + "/maps")))
                    .contains("runner.aot");
        }
    }

    /** Together the runs touch more memory than a runner may hold, and each isolate meets the stacks of several threads. */
    @Test
    @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
    void concurrentRunsGiveTheirMemoryBackAndOverflowOnlyTheirOwnStacks(@TempDir Path scratch) throws Exception {
        byte[] module = TestModules.assembled("(memory 1024) (func $deep (call $deep))"
                + TestModules.start("(memory.fill (i32.const 0) (i32.const 1) (i32.const 0x4000000)) (call $deep)"));
        SandboxMessage.Run run = new SandboxMessage.Run(Invocation.of(List.of()), new byte[0], Engine.QUICKEST);
        try (Sandbox sandbox = new Sandbox(new ChildProcesses(scratch).start())) {
            sandbox.open(module.length, runner -> runner.write(module), PATIENCE)
                    .join();

            assertThat(Stream.generate(() -> sandbox.ask(run, PATIENCE))
                            .limit(16)
                            .toList())
                    .allSatisfy(answer -> assertThat(answer.join())
                            .isInstanceOfSatisfying(
                                    SandboxMessage.Ended.class,
                                    ended -> assertThat(ended.trap()).contains("stack")));
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
    void beyondTheCommonBudgetOnlyTheLargestRunnerEnds(@TempDir Path scratch) throws Exception {
        ChildProcesses children = new ChildProcesses(scratch, new MemoryBudget(() -> 300 << 20));
        byte[] module = TestModules.assembled("(memory 1024)"
                + TestModules.start("(memory.fill (i32.const 0) (i32.const 1) (i32.const 0x4000000)) (loop (br 0))"));
        SandboxMessage.Run run = new SandboxMessage.Run(Invocation.of(List.of()), new byte[0], Engine.QUICKEST);
        List<ProcessHandle> others = ProcessHandle.current().children().toList();
        try (Sandbox modest = new Sandbox(children.start());
                Sandbox greedy = new Sandbox(children.start())) {
            assertThat(ProcessHandle.current().children().filter(it -> !others.contains(it)))
                    .hasSize(2)
                    .allSatisfy(runner -> assertThat(Path.of("/proc/" + runner.pid() + "/oom_score_adj"))
                            .hasContent("1000"));
            assertThat(greedy.open(module.length, runner -> runner.write(module), PATIENCE)
                            .join())
                    .isInstanceOf(SandboxMessage.Opened.class);
            assertThat(Stream.generate(() -> greedy.ask(run, PATIENCE)).limit(4).toList())
                    .allSatisfy(answer -> assertThat(answer.join()).asString().contains("ran out of memory"));
            greets(modest);
        }
    }

    @Test
    void aConfinedRunnerOpensAZip(@TempDir Path scratch) throws Exception {
        byte[] zip = TestModules.zip(Map.of("index.html", new byte[200_000]));
        try (Sandbox sandbox = new Sandbox(new ChildProcesses(scratch).start())) {
            assertThat(sandbox.open(zip.length, runner -> runner.write(zip), PATIENCE)
                            .join())
                    .isInstanceOf(SandboxMessage.Opened.class);
        }
    }

    private static SandboxMessage.Opened greets(Sandbox sandbox) throws Exception {
        byte[] module = TestModules.compiled(Path.of("../../examples/hello.c"));
        SandboxMessage opened = sandbox.open(module.length, runner -> runner.write(module), PATIENCE)
                .join();
        assertThat(opened).isInstanceOf(SandboxMessage.Opened.class);
        List<Engine> used = new ArrayList<>();
        for (Engine engine : List.of(Engine.QUICKEST, Engine.INTERPRETER, Engine.BYTECODE)) {
            SandboxMessage answer = sandbox.ask(
                            new SandboxMessage.Run(Invocation.of(List.of("you")), new byte[3], engine), PATIENCE)
                    .join();
            assertThat(answer).isInstanceOfSatisfying(SandboxMessage.Ended.class, ended -> {
                assertThat(new String(ended.output(), StandardCharsets.UTF_8))
                        .isEqualTo("hello, you: 3 bytes of input\n");
                used.add(ended.engine());
            });
        }
        Engine quickest = ((SandboxMessage.Opened) opened).confined() ? Engine.NATIVE : Engine.INTERPRETER;
        assertThat(used).containsExactly(quickest, Engine.INTERPRETER, Engine.BYTECODE);
        return (SandboxMessage.Opened) opened;
    }
}
