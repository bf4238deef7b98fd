package org.nonos.mesh.capsule.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.capsule.Invocation;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.capsule.TestModules;

class SandboxTest {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** Whatever the JVM opens only when it is first needed must be open before the runner is confined. */
    @Test
    void aConfinedRunnerCompilesAndRunsAProgram(@TempDir Path scratch) throws Exception {
        byte[] module = TestModules.compiled(Path.of("../../examples/hello.c"));
        try (Sandbox sandbox = new Sandbox(new ChildProcesses(scratch).start())) {
            assertThat(sandbox.open(module.length, runner -> runner.write(module), PATIENCE)
                            .join())
                    .isInstanceOfSatisfying(
                            SandboxMessage.Opened.class,
                            opened -> assertThat(opened.compiled()).isTrue());

            SandboxMessage answer = sandbox.ask(
                            new SandboxMessage.Run(Invocation.of(List.of("you")), new byte[3], false), PATIENCE)
                    .join();

            assertThat(answer)
                    .isInstanceOfSatisfying(
                            SandboxMessage.Ended.class,
                            ended -> assertThat(new String(ended.output(), StandardCharsets.UTF_8))
                                    .isEqualTo("hello, you: 3 bytes of input\n"));
        }
    }
}
