package org.nonos.mesh.capsule.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.graalvm.polyglot.Context;
import org.graalvm.polyglot.PolyglotException;
import org.graalvm.polyglot.Source;
import org.graalvm.polyglot.Value;
import org.graalvm.polyglot.io.ByteSequence;
import org.graalvm.polyglot.proxy.ProxyExecutable;
import org.graalvm.polyglot.proxy.ProxyObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.capsule.Engine;
import org.nonos.mesh.capsule.Invocation;
import org.nonos.mesh.capsule.RunDigest;
import org.nonos.mesh.capsule.RunProfile;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.capsule.TestModules;
import org.nonos.mesh.capsule.wasi.GuestMemory;
import org.nonos.mesh.capsule.wasi.Wasi;
import org.nonos.mesh.capsule.wasm.ModuleRewriter;
import org.nonos.mesh.capsule.wasm.RewrittenModule;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import run.endive.wasm.Parser;

/** A rewritten module gives one output, exit code, count of steps and memory: interpreted, as bytecode, on V8 and on GraalWasm. */
@Tag("slow")
class DeterminismTest {
    private static final List<String> SPECIAL =
            List.of("0", "-0", "-1.5", "inf", "-inf", "nan", "-nan", "nan:0x1", "-nan:0x200001");

    private static SandboxMessage.Ended sameEverywhere(byte[] capsule, int repeats, String... arguments)
            throws IOException {
        CapsulePackage opened = CapsulePackage.open(capsule);
        PreparedModule module = new PreparedModule(opened, TestEngines.HAS_V8);
        Invocation invocation = Invocation.of(List.of(arguments));
        byte[] input = {1, 2, 3};
        RunDigest other = onGraal(opened, invocation, input);
        SandboxMessage.Ended ended = module.run(new SandboxMessage.Run(invocation, input, Engine.QUICKEST));
        assertThat(ended.digest()).as("the first run").isEqualTo(other);
        for (int i = 0; i < TestEngines.ALL.size() * repeats; i++) {
            Engine engine = TestEngines.ALL.get(i % TestEngines.ALL.size());
            ended = module.run(new SandboxMessage.Run(invocation, input, engine));
            assertThat(ended.engine()).isEqualTo(engine);
            assertThat(ended.trap()).isEmpty();
            assertThat(ended.digest()).as("run %d, %s", i, engine).isEqualTo(other);
        }
        return ended;
    }

    private static final class GraalMemory implements GuestMemory {
        Value memory;

        @Override
        public byte[] read(int at, int length) {
            byte[] bytes = new byte[length];
            memory.readBuffer(at, bytes, 0, length);
            return bytes;
        }

        @Override
        public void write(int at, byte[] bytes) {
            for (int i = 0; i < bytes.length; i++) {
                memory.writeBufferByte(at + i, bytes[i]);
            }
        }
    }

    private static RunDigest onGraal(CapsulePackage capsule, Invocation invocation, byte[] input) throws IOException {
        byte[] module = ModuleRewriter.rewrite(capsule.module(), 64, invocation.profile())
                .asOptional()
                .orElseThrow()
                .bytes();
        GraalMemory guest = new GraalMemory();
        Wasi wasi = new Wasi(invocation, input, capsule.files(), guest);
        Map<String, Object> imports = new HashMap<>();
        Parser.parse(module).importSection().stream()
                .forEach(wanted -> imports.put(wanted.name(), (ProxyExecutable) args -> wasi.call(
                        wanted.name(), Stream.of(args).mapToLong(Value::asLong).toArray())));
        try (Context graal = Context.newBuilder("wasm")
                .option("engine.WarnInterpreterOnly", "false")
                .build()) {
            Value exports = graal.eval(Source.newBuilder("wasm", ByteSequence.create(module), "capsule")
                            .build())
                    .newInstance(ProxyObject.fromMap(Map.of(ModuleRewriter.WASI, ProxyObject.fromMap(imports))))
                    .getMember("exports");
            guest.memory = exports.getMember("memory");
            Value left = exports.getMember(ModuleRewriter.STEPS_LEFT);
            left.putMember("value", invocation.mostSteps());
            try {
                exports.getMember("_start").execute();
            } catch (PolyglotException e) {
                assertThat(wasi.exitCode()).as(e.toString()).isPresent();
            }
            return new RunDigest(
                    Hashes.sha256(wasi.output()),
                    Hashes.sha256(wasi.errors()),
                    wasi.exitCode().orElse(0),
                    invocation.mostSteps() - left.getMember("value").asLong(),
                    Hashes.sha256(guest.read(0, (int) guest.memory.getBufferSize())),
                    Bytes32.ZERO);
        }
    }

    /** So often that the JVM compiles engine and module meanwhile. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "abs",
                "neg",
                "ceil",
                "floor",
                "trunc",
                "nearest",
                "sqrt",
                "add",
                "sub",
                "mul",
                "div",
                "min",
                "max",
                "copysign",
                "convert"
            })
    void everyOperationOnSpecialFloatsColdAndHot(String operation) throws Exception {
        boolean binary =
                Set.of("add", "sub", "mul", "div", "min", "max", "copysign").contains(operation);
        StringBuilder functions = new StringBuilder();
        StringBuilder calls = new StringBuilder();
        int at = 0;
        for (String type : List.of("f32", "f64")) {
            String instruction = !operation.equals("convert")
                    ? type + "." + operation
                    : type.equals("f32") ? "f64.promote_f32" : "f32.demote_f64";
            functions.append("(func $%s (param i32 %1$s %1$s) (%s.store (local.get 0) (%s (local.get 1) %s)))"
                    .formatted(type, instruction.substring(0, 3), instruction, binary ? "(local.get 2)" : ""));
            for (String x : SPECIAL) {
                for (String y : SPECIAL) {
                    calls.append("(call $%s (i32.const %d) (%1$s.const %s) (%1$s.const %s))"
                            .formatted(type, 8 * at++, x, y));
                }
            }
        }
        assertThat(sameEverywhere(TestModules.assembled(functions + TestModules.start(calls.toString())), 100)
                        .steps())
                .isEqualTo(1 + at);
    }

    @Test
    void theExamplesAgreeAndHashAsTheJdkDoes() throws Exception {
        assertThat(sameEverywhere(TestModules.compiled(Path.of("../../examples/hello.c")), 2, "Zoë")
                        .output())
                .asString(UTF_8)
                .isEqualTo("hello, Zoë: 3 bytes of input\n");
        assertThat(sameEverywhere(TestModules.compiled(Path.of("../../examples/sha256.c")), 2)
                        .output())
                .asString(UTF_8)
                .isEqualTo(Hashes.sha256(new byte[0]).hex() + "\n");
    }

    @Test
    void aModuleFindsItsOwnFilesAndNothingOfThisMachine(@TempDir Path folder) throws Exception {
        byte[] capsule = TestModules.zip(Map.of(
                "main.wasm",
                TestModules.compiled(Path.of("src/test/resources/probe.c")),
                "capsule.json",
                "{\"folder\": \"./files/\"}".getBytes(StandardCharsets.UTF_16),
                "files/sub/note",
                "-mine".getBytes(UTF_8)));
        SandboxMessage.Ended ended = sameEverywhere(
                capsule, 1, Files.writeString(folder.resolve("key"), "secret").toString());
        assertThat(ended.exitCode()).isEqualTo(7);
        assertThat(new String(ended.output(), UTF_8).lines())
                .containsExactly(
                        "own: mine",
                        "node's: nothing",
                        "above: nothing",
                        "to write: nothing",
                        "sees: sub",
                        "environment: nothing",
                        "time: 3600",
                        "random: %08x".formatted(Integer.reverseBytes((int)
                                (Hashes.sha256(new byte[40]).start() >> 32))),
                        "socket: 52");
    }

    /** The two differ in the sign of a new NaN, and in which operand's payload goes on. */
    @ParameterizedTest
    @ValueSource(strings = {"amd64", "aarch64"})
    void eachProcessorComesToTheSameNan(String processor) throws Exception {
        assumeTrue(
                System.getProperty("os.arch").replace("x86_64", "amd64").equals(processor),
                "skipped without a processor of the kind " + processor);
        String stores = TestModules.start("""
                (f32.store (i32.const 0) (f32.div (f32.const 0) (f32.const 0)))
                (f32.store (i32.const 4) (f32.add (f32.const nan:0x400001) (f32.const -nan:0x2)))
                (f64.store (i32.const 8) (f64.sqrt (f64.const -1)))
                """);
        ByteBuffer memory = ByteBuffer.allocate(65_536).order(ByteOrder.LITTLE_ENDIAN);
        memory.putInt(0x7fc0_0000).putInt(0x7fc0_0000).putLong(0x7ff8_0000_0000_0000L);
        assertThat(sameEverywhere(TestModules.assembled(stores), 1).memory()).isEqualTo(Hashes.sha256(memory.array()));
    }

    /** Where the suite runs on one architecture only, this is what another has to come to. */
    @Test
    void aStepIsACallOrATurnOfALoopAndGrowthEndsAtTheCap() throws Exception {
        String grows = TestModules.start("(loop (br_if 0 (i32.ne (memory.grow (i32.const 100)) (i32.const -1))))");
        SandboxMessage.Ended ended = sameEverywhere(TestModules.assembled(grows), 1);
        assertThat(ended.steps()).isEqualTo(1 + 11);
        assertThat(ended.memory()).isEqualTo(Hashes.sha256(new byte[1_001 * 65_536]));
    }

    /** The scalar operations, which the other tests compare between engines, say what each lane must be. */
    @Test
    void vectorArithmeticGivesTheBitsOfScalarArithmetic() throws Exception {
        TestEngines.assumeV8();
        StringBuilder checks = new StringBuilder();
        for (int bits : new int[] {32, 64}) {
            for (String x : SPECIAL) {
                for (String unary : List.of("ceil", "floor", "trunc", "nearest", "sqrt")) {
                    checks.append(laneCheck(bits, unary, unary, bits, x));
                }
                for (String binary : List.of("add", "sub", "mul", "div", "min", "max")) {
                    SPECIAL.forEach(y -> checks.append(laneCheck(bits, binary, binary, bits, x, y)));
                }
                checks.append(
                        bits == 32
                                ? laneCheck(32, "demote_f64", "demote_f64x2_zero", 64, x)
                                : laneCheck(64, "promote_f32", "promote_low_f32x4", 32, x));
            }
        }
        byte[] module = TestModules.assembled(TestModules.start(checks + """
        (v128.store16_lane offset=3 3 (i32.const 0) (i8x16.shuffle 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3
          (v128.const i32x4 0x03030303 3 3 3) (v128.load64_zero offset=3 (i32.const 0))))
        """));

        SandboxMessage.Ended ended = TestEngines.run(TestEngines.prepared(module), Engine.NATIVE);

        assertThat(ended.trap()).isEmpty();
        assertThat(ended.steps()).as("no immediate was taken for a loop").isOne();
        assertThat(ended.digest())
                .isEqualTo(onGraal(
                        CapsulePackage.open(module), Invocation.of(List.of()).in(RunProfile.V2), new byte[0]));
    }

    private static String laneCheck(int bits, String scalar, String vector, int operandBits, String... operands) {
        StringBuilder scalars = new StringBuilder();
        StringBuilder vectors = new StringBuilder();
        for (String operand : operands) {
            String constant = "(f%d.const %s)".formatted(operandBits, operand);
            scalars.append(constant);
            vectors.append("(f%dx%d.splat %s)".formatted(operandBits, 128 / operandBits, constant));
        }
        String expected = "(i%d.reinterpret_f%1$d (f%1$d.%s %s))".formatted(bits, scalar, scalars);
        String lane = "(i%dx%d.extract_lane 1 (f%1$dx%2$d.%s %s))".formatted(bits, 128 / bits, vector, vectors);
        return "(if (i%d.ne %s %s) (then unreachable))".formatted(bits, expected, lane);
    }

    /** A lower maximum, patched in after the rewriting, stands for a machine that is short of memory. */
    @Test
    void growthThatFailsBelowTheMaximumIsATrap() throws Exception {
        byte[] module = TestModules.assembled("(memory 1 3)" + TestModules.start("(drop (memory.grow (i32.const 2)))"));
        String rewritten = HexFormat.of()
                .formatHex(ModuleRewriter.rewrite(module, 64).asOptional().orElseThrow());
        CapsulePackage capsule = CapsulePackage.open(module);
        SandboxMessage.Run run = new SandboxMessage.Run(Invocation.of(List.of()), new byte[0], Engine.INTERPRETER);

        assertThat(List.of(rewritten, rewritten.replace("050401010103", "050401010102")))
                .map(hex -> new EndiveModule(
                                capsule, new RewrittenModule(HexFormat.of().parseHex(hex), 0, false))
                        .run(run)
                        .trap()
                        .isEmpty())
                .containsExactly(true, false);
    }
}
