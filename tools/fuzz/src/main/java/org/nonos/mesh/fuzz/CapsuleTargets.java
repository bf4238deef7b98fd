package org.nonos.mesh.fuzz;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.capsule.Engine;
import org.nonos.mesh.capsule.Invocation;
import org.nonos.mesh.capsule.RunFiles;
import org.nonos.mesh.capsule.RunProfile;
import org.nonos.mesh.capsule.RunRecord;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.capsule.wasm.ModuleRewriter;
import org.nonos.mesh.capsule.wasm.RewrittenModule;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Modules, run records, and what a runner tells its node. */
final class CapsuleTargets {
    /** A memory, a table, and an exported function with a local, a loop and a square root. */
    private static final String MODULE = "0061736d01000000" + "010401600000" + "03020100" + "040401700001"
            + "0503010001" + "07050101610000" + "0a0d010b01017d03402000911a0b0b";

    /** A global, an element segment, a data segment, and the square root of a vector. */
    private static final String SIMD_MODULE =
            "0061736d01000000" + "010401600000" + "03020100" + "040401700001" + "0503010001" + "0606017f0141000b"
                    + "07050101610000" + "0907010041000b0100" + "0a0c010a01017b2000fde3011a0b" + "0b07010041000b0161";

    private CapsuleTargets() {}

    static List<Target<?>> all() {
        Invocation invocation = Invocation.of(List.of("one", "two"));
        byte[] some = Samples.bytes(20, 1);
        SandboxMessage.Ended ended =
                new SandboxMessage.Ended("", 3, 99, some, some, Bytes32.ZERO, Engine.BYTECODE, RunFiles.NONE);
        RunFiles files =
                RunFiles.of(Map.of("a/b", some, "c/", new byte[0])).asOptional().orElseThrow();
        Invocation newer = invocation.in(RunProfile.V2);
        return List.of(
                Target.of("run-files", 4_096, RunFiles::decode, "RunFiles.decode")
                        .holding(Oracle.canonical(RunFiles::encode))
                        .seededWith(files.encode()),
                Target.<RewrittenModule>of(
                                "wasm-module",
                                4_096,
                                input -> ModuleRewriter.rewrite(input, 64, RunProfile.V2),
                                "ModuleRewriter.rewrite")
                        .seededWith(
                                HexFormat.of().parseHex(MODULE), HexFormat.of().parseHex(SIMD_MODULE)),
                Target.of("run-record", 4_096, RunRecord::decode, "RunRecord.decode")
                        .holding(Oracle.canonical(RunRecord::encode))
                        .seededWith(
                                new RunRecord(
                                                Bytes32.ZERO,
                                                invocation,
                                                Bytes32.ZERO,
                                                some,
                                                ended.digest(),
                                                Bytes32.ZERO)
                                        .encode(),
                                new RunRecord(Bytes32.ZERO, newer, Bytes32.ZERO, some, ended.digest(), files.hash())
                                        .encode()),
                Target.of("sandbox-message", 4_096, SandboxMessage::decode, "SandboxMessage.decode")
                        .seededWith(
                                ended.toBytes(),
                                new SandboxMessage.Run(newer, some, Engine.NATIVE, files).toBytes(),
                                new SandboxMessage.Run(invocation, some, Engine.INTERPRETER).toBytes(),
                                new SandboxMessage.Piece(20, some).toBytes()));
    }
}
