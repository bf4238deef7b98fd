package org.nonos.mesh.capsule.runner;

import java.io.IOException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.function.Function;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.capsule.wasi.GuestMemory;
import org.nonos.mesh.capsule.wasi.Wasi;
import org.nonos.mesh.capsule.wasm.ModuleRewriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;
import run.endive.compiler.InterpreterFallback;
import run.endive.compiler.MachineFactoryCompiler;
import run.endive.runtime.ByteArrayMemory;
import run.endive.runtime.GlobalInstance;
import run.endive.runtime.HostFunction;
import run.endive.runtime.ImportValues;
import run.endive.runtime.Instance;
import run.endive.runtime.InterpreterMachine;
import run.endive.runtime.Machine;
import run.endive.runtime.Memory;
import run.endive.wasm.Parser;
import run.endive.wasm.WasmEngineException;
import run.endive.wasm.WasmModule;
import run.endive.wasm.types.FunctionImport;
import run.endive.wasm.types.FunctionType;

/** A capsule's module, rewritten and compiled to bytecode; the only class that knows the engine. Each run has a new instance. */
final class PreparedModule {
    private final CapsulePackage capsule;
    private final WasmModule module;
    private Function<Instance, Machine> machines;
    private boolean compiled = true;

    /** @throws IOException with a clause for people */
    PreparedModule(CapsulePackage capsule) throws IOException {
        this.capsule = capsule;
        this.module = switch (ModuleRewriter.rewrite(
                capsule.module(), capsule.settings().memoryMib())) {
            case Decoded.Ok<byte[]>(byte[] rewritten) -> Parser.parse(rewritten);
            case Decoded.Refused<byte[]>(String _, String detail) -> throw new IOException(detail);
        };
        try {
            machines = compile(InterpreterFallback.FAIL);
        } catch (WasmEngineException tooLarge) {
            compiled = false;
            machines = compile(InterpreterFallback.SILENT);
        }
    }

    private Function<Instance, Machine> compile(InterpreterFallback fallback) {
        return MachineFactoryCompiler.builder(module)
                .withInterpreterFallback(fallback)
                .compile();
    }

    boolean isCompiled() {
        return compiled;
    }

    private record EngineMemory(Memory memory) implements GuestMemory {
        @Override
        public byte[] read(int at, int length) {
            return memory.readBytes(at, length);
        }

        @Override
        public void write(int at, byte[] bytes) {
            memory.write(at, bytes);
        }
    }

    SandboxMessage.Ended run(SandboxMessage.Run run) {
        Memory memory = new ByteArrayMemory(
                module.memorySection().orElseThrow().getMemory(0).limits());
        Wasi wasi = new Wasi(run.invocation(), run.input(), capsule.files(), new EngineMemory(memory));
        Instance instance = Instance.builder(module)
                .withImportValues(imports(wasi))
                .withMemoryFactory(_ -> memory)
                .withMachineFactory(run.interpreted() ? InterpreterMachine::new : machines)
                .withStart(false)
                .build();
        long mostSteps = run.invocation().mostSteps();
        GlobalInstance left = instance.exports().global(ModuleRewriter.STEPS_LEFT);
        left.setValue(mostSteps);
        String trap = "";
        try {
            instance.export("_start").apply();
        } catch (RuntimeException | StackOverflowError e) {
            if (wasi.exitCode().isEmpty()) {
                trap = left.getValue() < 0 ? "it took more than " + mostSteps + " steps" : Runner.reason(e);
            }
        }
        // No request gets a receipt, and hashing would double its cost.
        Bytes32 hash = capsule.settings().kind() == CapsuleKind.PROGRAM ? hash(memory) : Bytes32.ZERO;
        return new SandboxMessage.Ended(
                trap,
                wasi.exitCode().orElse(0),
                mostSteps - Math.max(0, left.getValue()),
                wasi.output(),
                wasi.errors(),
                hash);
    }

    /** Each has the type that the module says; one that lacks arguments traps when it is called. */
    private ImportValues imports(Wasi wasi) {
        ImportValues.Builder imports = ImportValues.builder();
        module.importSection().stream().map(FunctionImport.class::cast).forEach(wanted -> {
            FunctionType type = module.typeSection().getType(wanted.typeIndex());
            imports.addFunction(new HostFunction(
                    ModuleRewriter.WASI,
                    wanted.name(),
                    type,
                    (_, args) -> Arrays.copyOf(
                            new long[] {wasi.call(wanted.name(), args)},
                            type.returns().size())));
        });
        return imports.build();
    }

    private static Bytes32 hash(Memory memory) {
        MessageDigest digest = Hashes.newSha256();
        for (int page = 0; page < memory.pages(); page++) {
            digest.update(memory.readBytes(page * Memory.PAGE_SIZE, Memory.PAGE_SIZE));
        }
        return Bytes32.of(digest.digest());
    }
}
