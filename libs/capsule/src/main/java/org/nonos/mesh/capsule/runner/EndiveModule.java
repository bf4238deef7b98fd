package org.nonos.mesh.capsule.runner;

import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.capsule.Engine;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.capsule.wasi.GuestMemory;
import org.nonos.mesh.capsule.wasm.ModuleRewriter;
import org.nonos.mesh.capsule.wasm.RewrittenModule;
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
 * A module on Endive, the engine in plain Java. Each run has a new instance. Compiling takes longer than many
 * programs run, so a small one begins on the interpreter, and begins again as bytecode if it does not end soon: a run has no effect but
 * its answer.
 */
final class EndiveModule {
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

    EndiveModule(CapsulePackage capsule, RewrittenModule rewritten) {
        this.capsule = capsule;
        this.module = Parser.parse(rewritten.bytes());
        this.small = capsule.settings().kind() == CapsuleKind.PROGRAM && rewritten.bytes().length <= SMALL_BYTES;
    }

    void compileUnlessSmall() {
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
        Execution execution = new Execution(capsule, run, new EngineMemory(memory));
        Instance instance = machine.withImportValues(imports(execution))
                .withMemoryFactory(_ -> memory)
                .withStart(false)
                .build();
        GlobalInstance left = instance.exports().global(ModuleRewriter.STEPS_LEFT);
        left.setValue(run.invocation().mostSteps());
        String thrown = "";
        try {
            instance.export("_start").apply();
        } catch (RuntimeException | StackOverflowError e) {
            thrown = Runner.reason(e);
        }
        return execution.end(thrown, left.getValue(), memory.pages() * Memory.PAGE_SIZE, engine);
    }

    /** Each has the type that the module says; one that lacks arguments traps when it is called. */
    private ImportValues imports(Execution execution) {
        ImportValues.Builder imports = ImportValues.builder();
        module.importSection().stream().map(FunctionImport.class::cast).forEach(wanted -> {
            FunctionType type = module.typeSection().getType(wanted.typeIndex());
            imports.addFunction(new HostFunction(
                    ModuleRewriter.WASI,
                    wanted.name(),
                    type,
                    (_, args) -> Arrays.copyOf(
                            new long[] {execution.call(wanted.name(), args)},
                            type.returns().size())));
        });
        return imports.build();
    }
}
