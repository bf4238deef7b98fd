package org.nonos.mesh.capsule.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.capsule.Engine;
import org.nonos.mesh.capsule.RunRecord;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.capsule.TestModules;

/** What programs get from WASI. */
@Tag("slow")
class WasiTest {
    private static final Path SOURCES = Path.of("src/test/resources");

    /** Of profile1.wat, made by a node of commit 2474a896. */
    private static final String RELEASED_RECORD =
            "01fef3d0c4f4fb86e2bb88fb6ede35fc26769c5c343f716f6010f5ca608ed64ec001000178000000"
                    + "00000000000000000000000000000000000000000000000000000000000000000000000000000000"
                    + "00174876e80000800000000000000000000000000000000000000000000000000000000000000000"
                    + "000000000000e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855e3b0"
                    + "c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b85500000000000000000000"
                    + "000190f23dff903bfc021a8716bda4912d2086f4e75ad0fd398f3ae8f58f313bd730";

    @TempDir
    Path folder;

    private String onNode(byte[] module) throws Exception {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(":")).anyMatch(it -> Files.isExecutable(Path.of(it, "node"))),
                "skipped without Node");
        Process node = new ProcessBuilder(
                        "node",
                        "--no-warnings",
                        "--experimental-wasi-unstable-preview1",
                        SOURCES.resolve("node-wasi.mjs").toString(),
                        folder.toString(),
                        Files.write(folder.resolve("main.wasm"), module).toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(node.getInputStream().readAllBytes(), UTF_8);
        assertThat(node.waitFor()).as(output).isZero();
        return output;
    }

    @Test
    void filesAndTimersBehaveAsOnNodeAndNoRunSeesTheChangesOfAnother() throws Exception {
        byte[] module = TestModules.compiled(SOURCES.resolve("files.c"));
        Files.writeString(folder.resolve("given"), "given");
        Files.createDirectory(folder.resolve("empty"));
        Files.createDirectory(folder.resolve("tmp"));
        String expected = onNode(module);
        PreparedModule prepared = TestEngines.prepared(
                TestModules.zip(Map.of("main.wasm", module, "given", "given".getBytes(UTF_8), "empty/", new byte[0])));

        SandboxMessage.Ended first = TestEngines.run(prepared, Engine.QUICKEST);

        assertThat(new String(first.output(), UTF_8).lines())
                .containsExactlyElementsOf(expected.lines().toList());
        assertThat(TestEngines.ALL)
                .map(engine -> TestEngines.run(prepared, engine).digest())
                .containsOnly(first.digest());
    }

    @Test
    void vectorisedCodeWithDebugSectionsRunsAsOnNode() throws Exception {
        TestEngines.assumeV8();
        byte[] module = TestModules.compiled(SOURCES.resolve("vectors.c"), "-g", "-msimd128");

        assertThat(TestEngines.run(TestEngines.prepared(module), Engine.QUICKEST)
                        .output())
                .asString(UTF_8)
                .isEqualTo(onNode(module));
        assertThatThrownBy(() -> new PreparedModule(CapsulePackage.open(module), false))
                .hasMessageContainingAll("SIMD", "Linux on x86-64");
    }

    @Test
    void theFileSystemAndTheOutputFolderAreBounded() throws Exception {
        PreparedModule module = TestEngines.prepared(TestModules.compiled(SOURCES.resolve("limits.c")));

        Map.of(
                        "space",
                        "64 MiB, errno 51; 0 MiB, errno 51; 64 MiB, errno 51; ",
                        "paths",
                        "a: 0; a/: 54; ../a: 76; /a: 76; up: 76; ",
                        "sparse",
                        "errno 51",
                        "entries",
                        "10000 made, errno 51; 10002 listed, rmdir 0",
                        "descriptors",
                        "1023, errno 33")
                .forEach((limit, output) -> assertThat(
                                TestEngines.run(module, Engine.QUICKEST, limit).output())
                        .asString(UTF_8)
                        .isEqualTo(output));
        Map.of("links", "16 MiB", "depth", "1024 bytes", "name", "backslash")
                .forEach((limit, trap) -> assertThat(
                                TestEngines.run(module, Engine.QUICKEST, limit).trap())
                        .contains("/out", trap));
    }

    @Test
    void theOutputHasNeitherLinksNorTheCapsulesOwnFiles() throws Exception {
        PreparedModule module = TestEngines.prepared(TestModules.zip(
                Map.of("main.wasm", TestModules.compiled(SOURCES.resolve("limits.c")), "out/own", new byte[1])));

        assertThat(TestEngines.run(module, Engine.QUICKEST, "kinds").files().entries())
                .containsOnlyKeys("file", "folder/");
    }

    @Test
    void aCallSeesGrownMemoryAndTrapsBeyondIt() throws Exception {
        PreparedModule module = TestEngines.prepared(TestModules.assembled("""
                (import "wasi_snapshot_preview1" "random_get" (func $random (param i32 i32) (result i32)))
                (func $fill (param i32) (drop (call $random (local.get 0) (i32.const 8))))
                """ + TestModules.start("""
                (call $fill (i32.const 0)) (drop (memory.grow (i32.const 1)))
                (call $fill (i32.const 131064)) (call $fill (i32.const 131065))
                """)));

        assertThat(TestEngines.ALL)
                .map(engine -> TestEngines.run(module, engine))
                .allSatisfy(ended -> {
                    assertThat(ended.trap()).contains("out of bounds");
                    assertThat(ended.steps()).isEqualTo(1 + 3);
                });
    }

    @Test
    void aReleasedRecordComesToTheSameOnEveryEngine() throws Exception {
        byte[] bytes = HexFormat.of().parseHex(RELEASED_RECORD);
        RunRecord record = RunRecord.decode(bytes).asOptional().orElseThrow();
        PreparedModule module = TestEngines.prepared(TestModules.zip(
                Map.of("main.wasm", TestModules.assembled(Files.readString(SOURCES.resolve("profile1.wat"))))));

        assertThat(record.encode()).isEqualTo(bytes);
        assertThat(TestEngines.ALL)
                .map(engine -> module.run(new SandboxMessage.Run(record.invocation(), record.input(), engine))
                        .digest())
                .containsOnly(record.digest());
        assertThat(TestEngines.run(module, Engine.QUICKEST, "x").digest()).isNotEqualTo(record.digest());
    }
}
