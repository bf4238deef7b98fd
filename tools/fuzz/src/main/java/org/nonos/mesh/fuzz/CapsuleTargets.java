package org.nonos.mesh.fuzz;

import java.util.HexFormat;
import java.util.List;
import org.nonos.mesh.capsule.Engine;
import org.nonos.mesh.capsule.Invocation;
import org.nonos.mesh.capsule.RunRecord;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.capsule.wasm.ModuleRewriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Modules, run records, and what a runner tells its node. */
final class CapsuleTargets {
    /** A memory, a table, and an exported function with a local, a loop and a square root. */
    private static final String MODULE = "0061736d01000000" + "010401600000" + "03020100" + "040401700001"
            + "0503010001" + "07050101610000" + "0a0d010b01017d03402000911a0b0b";

    private CapsuleTargets() {}

    static List<Target<?>> all() {
        Invocation invocation = Invocation.of(List.of("one", "two"));
        byte[] some = Samples.bytes(20, 1);
        SandboxMessage.Ended ended = new SandboxMessage.Ended("", 3, 99, some, some, Bytes32.ZERO, Engine.BYTECODE);
        return List.of(
                Target.<byte[]>of(
                                "wasm-module",
                                4_096,
                                input -> ModuleRewriter.rewrite(input, 64),
                                "ModuleRewriter.rewrite")
                        .seededWith(HexFormat.of().parseHex(MODULE)),
                Target.of("run-record", 4_096, RunRecord::decode, "RunRecord.decode")
                        .holding(Oracle.canonical(RunRecord::encode))
                        .seededWith(
                                new RunRecord(Bytes32.ZERO, invocation, Bytes32.ZERO, some, ended.digest()).encode()),
                Target.of("sandbox-message", 4_096, SandboxMessage::decode, "SandboxMessage.decode")
                        .seededWith(
                                ended.toBytes(),
                                new SandboxMessage.Run(invocation, some, Engine.INTERPRETER).toBytes(),
                                new SandboxMessage.Piece(20, some).toBytes()));
    }
}
