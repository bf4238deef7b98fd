package org.nonos.mesh.capsule.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.capsule.Engine;
import org.nonos.mesh.capsule.Invocation;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.capsule.TestModules;

/** Which engine a run gets; without V8, unless a test says otherwise. */
@Tag("slow")
class PreparedModuleTest {
    /** Turns 100,000 times for each argument. */
    private static final String TURNS = """
            (import "wasi_snapshot_preview1" "args_sizes_get" (func $arguments (param i32 i32) (result i32)))
            """ + TestModules.start("""
                    (local $left i32)
                    (drop (call $arguments (i32.const 0) (i32.const 4)))
                    (local.set $left (i32.mul (i32.sub (i32.load (i32.const 0)) (i32.const 1)) (i32.const 100000)))
                    (loop (br_if 0 (i32.gt_s (local.tee $left (i32.sub (local.get $left) (i32.const 1))) (i32.const 0))))
                    """);

    private static PreparedModule prepared(String fields) throws Exception {
        return new PreparedModule(CapsulePackage.open(TestModules.assembled(fields)), false);
    }

    private static SandboxMessage.Ended run(PreparedModule module, int arguments) {
        return module.run(new SandboxMessage.Run(
                Invocation.of(Collections.nCopies(arguments, "x")), new byte[0], Engine.QUICKEST));
    }

    @Test
    void aShortRunIsInterpretedAndALongOneBeginsAgainAsBytecode() throws Exception {
        PreparedModule module = prepared(TURNS);
        SandboxMessage.Ended first = run(module, 0);
        assertThat(first.engine()).isEqualTo(Engine.INTERPRETER);

        SandboxMessage.Ended longer = run(module, 1);
        assertThat(longer.engine()).isEqualTo(Engine.BYTECODE);
        assertThat(longer.trap()).isEmpty();
        assertThat(longer.steps()).as("without those of the trial").isEqualTo(1 + 100_000);

        SandboxMessage.Ended again = run(module, 0);
        assertThat(again.engine()).isEqualTo(Engine.BYTECODE);
        assertThat(again.digest()).isEqualTo(first.digest());
    }

    @Test
    void besideAFunctionThatIsTooLargeOnlyLongRunsAreMixed() throws Exception {
        PreparedModule module =
                prepared(TURNS + "(func" + " (i32.store (i32.const 0) (i32.load (i32.const 4)))".repeat(10_000) + ")");
        assertThat(List.of(0, 1, 0))
                .map(arguments -> run(module, arguments).engine())
                .containsExactly(Engine.INTERPRETER, Engine.MIXED, Engine.INTERPRETER);
    }

    @Test
    void aLargeModuleIsNeverTried() throws Exception {
        PreparedModule module = prepared(
                TURNS + "(memory (export \"memory\") 4) (data (i32.const 8) \"" + "x".repeat(128 * 1024) + "\")");
        assertThat(run(module, 0).engine()).isEqualTo(Engine.BYTECODE);
    }

    @Test
    void withV8OnlySmallWebCapsulesStayOnEndive() throws Exception {
        TestEngines.assumeV8();
        assertThat(withV8("program", "")).isEqualTo(Engine.NATIVE);
        assertThat(withV8("web", "")).isEqualTo(Engine.BYTECODE);
        assertThat(withV8("web", "(local v128)")).isEqualTo(Engine.NATIVE);
        assertThat(withV8("web", "nop ".repeat(256 * 1024))).isEqualTo(Engine.NATIVE);
    }

    private static Engine withV8(String kind, String body) throws Exception {
        byte[] capsule = TestModules.zip(Map.of(
                "main.wasm",
                TestModules.assembled(TestModules.start(body)),
                "capsule.json",
                ("{\"as\": \"" + kind + "\"}").getBytes(StandardCharsets.UTF_8)));
        return TestEngines.run(TestEngines.prepared(capsule), Engine.QUICKEST).engine();
    }
}
