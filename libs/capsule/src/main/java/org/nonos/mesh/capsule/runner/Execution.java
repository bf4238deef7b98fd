package org.nonos.mesh.capsule.runner;

import java.security.MessageDigest;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.capsule.Engine;
import org.nonos.mesh.capsule.RunFiles;
import org.nonos.mesh.capsule.RunProfile;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.capsule.wasi.GuestMemory;
import org.nonos.mesh.capsule.wasi.Wasi;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/** One run, apart from its engine: answers the module's calls, and turns its end into a message. */
final class Execution {
    private static final int PAGE_BYTES = 65_536;

    private final CapsuleKind kind;
    private final long maxSteps;
    private final GuestMemory memory;
    private final Wasi wasi;

    Execution(CapsulePackage capsule, SandboxMessage.Run run, GuestMemory memory) {
        this.kind = capsule.settings().kind();
        this.maxSteps = run.invocation().mostSteps();
        this.memory = memory;
        this.wasi = new Wasi(
                run, run.invocation().profile() == RunProfile.V1 ? capsule.files() : capsule.filesAndFolders(), memory);
    }

    /** See {@link Wasi#call}. */
    int call(String name, long[] args) {
        return wasi.call(name, args);
    }

    /** @param thrown what unwound the module, which may be its own exit; empty if {@code _start} returned */
    SandboxMessage.Ended end(String thrown, long stepsLeft, int memoryBytes, Engine engine) {
        String trap = "";
        if (!thrown.isEmpty() && wasi.exitCode().isEmpty()) {
            trap = stepsLeft < 0 ? "it took more than " + Plurals.count(maxSteps, "step") : thrown;
        }
        // No request gets a receipt, and hashing would double its cost.
        boolean program = kind == CapsuleKind.PROGRAM;
        RunFiles files = RunFiles.NONE;
        if (program && trap.isEmpty()) {
            switch (wasi.outputFiles()) {
                case Decoded.Ok<RunFiles>(RunFiles found) -> files = found;
                case Decoded.Refused<RunFiles>(String _, String detail) -> trap = "in /out, " + detail;
            }
        }
        return new SandboxMessage.Ended(
                trap,
                wasi.exitCode().orElse(0),
                maxSteps - Math.max(0, stepsLeft),
                wasi.output(),
                wasi.errors(),
                program ? hash(memoryBytes) : Bytes32.ZERO,
                engine,
                files);
    }

    private Bytes32 hash(int memoryBytes) {
        MessageDigest digest = Hashes.newSha256();
        for (int at = 0; at < memoryBytes; at += PAGE_BYTES) {
            digest.update(memory.read(at, PAGE_BYTES));
        }
        return Bytes32.of(digest.digest());
    }
}
