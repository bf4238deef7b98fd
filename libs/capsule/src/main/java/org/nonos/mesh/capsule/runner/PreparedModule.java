package org.nonos.mesh.capsule.runner;

import java.io.IOException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.capsule.Engine;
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
import run.endive.runtime.ExecutionListener;
import run.endive.runtime.GlobalInstance;
import run.endive.runtime.HostFunction;
import run.endive.runtime.ImportValues;
import run.endive.runtime.Instance;
import run.endive.runtime.InterpreterMachine;
import run.endive.runtime.MStack;
import run.endive.runtime.Machine;
import run.endive.runtime.Memory;
import run.endive.wasm.Parser;
import run.endive.wasm.WasmEngineException;
import run.endive.wasm.WasmModule;
import run.endive.wasm.types.FunctionImport;
import run.endive.wasm.types.FunctionType;
import run.endive.wasm.types.Instruction;

/**
 * A capsule's module, rewritten; the only class that knows the engine. Each run has a new instance. Compiling takes longer than many
 * programs run, so a small one begins on the interpreter, and begins again as bytecode if it does not end soon: a run has no effect but
 * its answer.
 */
final class PreparedModule {
    /** A larger module is compiled at once, within the time for preparing it and not within that of a run. */
    private static final int SMALL_BYTES = 128 * 1024;

    /** They take a cold interpreter a fraction of the time that compiling does. Steps would not bound that time. */
    private static final int TRIAL_INSTRUCTIONS = 200_000;

    private record Compiled(Function<Instance, Machine> machines, Engine engine) {}

    private final CapsulePackage capsule;
    private final WasmModule module;
    private final boolean small;
    private @Nullable Compiled compiled;
    private volatile boolean allBytecode;

    /** @throws IOException with a clause for people */
    PreparedModule(CapsulePackage capsule) throws IOException {
        byte[] rewritten = switch (ModuleRewriter.rewrite(
                capsule.module(), capsule.settings().memoryMib())) {
            case Decoded.Ok<byte[]>(byte[] bytes) -> bytes;
            case Decoded.Refused<byte[]>(String _, String detail) -> throw new IOException(detail);
        };
        this.capsule = capsule;
        this.module = Parser.parse(rewritten);
        this.small = capsule.settings().kind() == CapsuleKind.PROGRAM && rewritten.length <= SMALL_BYTES;
        if (!small) {
            compiled();
        }
    }

    private synchronized Compiled compiled() {
        if (compiled == null) {
            try {
                compiled = new Compiled(compile(InterpreterFallback.FAIL), Engine.BYTECODE);
                allBytecode = true;
            } catch (WasmEngineException tooLarge) {
                compiled = new Compiled(compile(InterpreterFallback.SILENT), Engine.MIXED);
            }
        }
        return compiled;
    }

    private Function<Instance, Machine> compile(InterpreterFallback fallback) {
        return MachineFactoryCompiler.builder(module)
                .withInterpreterFallback(fallback)
                .compile();
    }

    /** Stops the interpreter as a trap does. */
    private static final class Trial implements ExecutionListener {
        private int left = TRIAL_INSTRUCTIONS;

        @Override
        public void onExecution(Instruction instruction, MStack stack) {
            if (--left < 0) {
                throw new IllegalStateException("the trial is over");
            }
        }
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
        if (run.engine() == Engine.INTERPRETER) {
            return run(run, interpreter(), Engine.INTERPRETER);
        }
        // Also beside mixed code, so that whether a run gets a receipt does not depend on the runs before it.
        if (run.engine() == Engine.QUICKEST && small && !allBytecode) {
            SandboxMessage.Ended tried =
                    run(run, interpreter().withUnsafeExecutionListener(new Trial()), Engine.INTERPRETER);
            if (tried.trap().isEmpty()) {
                return tried;
            }
        }
        Compiled code = compiled();
        return run(run, Instance.builder(module).withMachineFactory(code.machines), code.engine);
    }

    private Instance.Builder interpreter() {
        return Instance.builder(module).withMachineFactory(InterpreterMachine::new);
    }

    private SandboxMessage.Ended run(SandboxMessage.Run run, Instance.Builder machine, Engine engine) {
        Memory memory = new ByteArrayMemory(
                module.memorySection().orElseThrow().getMemory(0).limits());
        Wasi wasi = new Wasi(run.invocation(), run.input(), capsule.files(), new EngineMemory(memory));
        Instance instance = machine.withImportValues(imports(wasi))
                .withMemoryFactory(_ -> memory)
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
                hash,
                engine);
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
