package org.nonos.mesh.capsule.runner;

import com.caoccao.javet.exceptions.JavetException;
import com.caoccao.javet.interop.V8Host;
import com.caoccao.javet.interop.V8Runtime;
import com.caoccao.javet.interop.callback.IJavetDirectCallable;
import com.caoccao.javet.interop.callback.JavetCallbackContext;
import com.caoccao.javet.interop.callback.JavetCallbackType;
import com.caoccao.javet.values.V8Value;
import com.caoccao.javet.values.reference.V8ValueArrayBuffer;
import com.caoccao.javet.values.reference.V8ValueFunction;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.capsule.Engine;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.capsule.wasi.GuestMemory;
import org.nonos.mesh.capsule.wasm.ModuleRewriter;

/** A V8 isolate that runs one module, each time in a new instance. For one thread at a time; it lasts as long as the process. */
final class V8Isolate implements GuestMemory {
    /**
     * The only JavaScript in the isolate. Numbers pass through {@code slots}, which is cheaper than through JNI: the steps before and
     * after a run, and during a call the import's index, the number of arguments and the arguments. The host gets the memory's buffer
     * again whenever growth has replaced it.
     */
    private static final String SCRIPT = """
            let module, slots, host, memory, buffer;
            const wasi = Object.create(null);

            function prepare(bytes, shared, callback) {
              module = new WebAssembly.Module(bytes);
              bytes.transfer(0);
              slots = new BigInt64Array(shared);
              host = callback;
              WebAssembly.Module.imports(module).forEach(({ name }, index) => {
                let named = false;
                wasi[name] = (...args) => {
                  slots[0] = BigInt(index);
                  slots[1] = BigInt(args.length);
                  args.forEach((value, at) => slots[2 + at] = BigInt(value));
                  const errno = named && buffer === memory.buffer ? host() : host(buffer = memory.buffer, name);
                  named = true;
                  if (errno < 0) throw new Error('stopped');
                  return errno;
                };
              });
            }

            function run(wasiName, memoryName, stepsName) {
              const { exports } = new WebAssembly.Instance(module, { [wasiName]: wasi });
              memory = exports[memoryName];
              exports[stepsName].value = slots[0];
              try {
                if (typeof exports._start !== 'function') return 'the module exports no function _start';
                exports._start();
                return '';
              } catch (error) {
                return error.message || 'trap';
              } finally {
                slots[0] = exports[stepsName].value;
              }
            }

            function takeMemory() {
              const last = memory.buffer;
              memory = buffer = undefined;
              return last;
            }
            """;

    /** More than the parameters that the rewriter allows a function. */
    private static final int SLOTS = 128;

    private static final int STOP = -1;
    private static final long MAX_GARBAGE_BYTES = 32 << 20;
    private static final ByteBuffer NO_MEMORY = ByteBuffer.allocate(0);

    private final V8Runtime runtime;
    private final LongBuffer slots;
    private final Map<Long, String> importNames = new HashMap<>();

    /** A view of native memory, which is valid only during a run. */
    private ByteBuffer memory = NO_MEMORY;

    private @Nullable Execution execution;
    private @Nullable String stopReason;
    private long garbageBytes;

    V8Isolate(byte[] module) throws JavetException {
        runtime = V8Host.getV8Instance().createV8Runtime();
        runtime.getExecutor(SCRIPT).executeVoid();
        IJavetDirectCallable.NoThisAndResult<RuntimeException> callback = this::hostCall;
        try (V8ValueArrayBuffer bytes = runtime.createV8ValueArrayBuffer(module.length);
                V8ValueArrayBuffer shared = runtime.createV8ValueArrayBuffer(SLOTS * Long.BYTES);
                V8ValueFunction host = runtime.createV8ValueFunction(
                        new JavetCallbackContext("host", JavetCallbackType.DirectCallNoThisAndResult, callback))) {
            bytes.fromBytes(module);
            slots = shared.getByteBuffer().order(ByteOrder.nativeOrder()).asLongBuffer();
            runtime.getGlobalObject().invokeVoid("prepare", bytes, shared, host);
        }
    }

    SandboxMessage.Ended run(CapsulePackage capsule, SandboxMessage.Run run) throws JavetException {
        Execution current = new Execution(capsule, run, this);
        execution = current;
        slots.put(0, run.invocation().mostSteps());
        try {
            String thrown = runtime.getGlobalObject()
                    .invokeString("run", ModuleRewriter.WASI, ModuleRewriter.MEMORY_EXPORT, ModuleRewriter.STEPS_LEFT);
            try (V8ValueArrayBuffer last = runtime.getGlobalObject().invoke("takeMemory")) {
                memory = last.getByteBuffer();
                return current.end(
                        Objects.requireNonNullElse(stopReason, thrown), slots.get(0), memory.capacity(), Engine.NATIVE);
            }
        } finally {
            release();
        }
    }

    /** An instance's memory is freed by V8's garbage collector, which does not run while the isolate is idle. */
    private void release() {
        garbageBytes += memory.capacity();
        memory = NO_MEMORY;
        execution = null;
        stopReason = null;
        if (garbageBytes > MAX_GARBAGE_BYTES) {
            garbageBytes = 0;
            runtime.lowMemoryNotification();
        }
    }

    private V8Value hostCall(V8Value @Nullable [] changes) throws JavetException {
        if (changes != null && changes.length > 0) {
            memory = ((V8ValueArrayBuffer) changes[0]).getByteBuffer();
            importNames.put(slots.get(0), changes[1].asString());
        }
        long[] args = new long[(int) slots.get(1)];
        slots.get(2, args);
        try {
            return runtime.createV8ValueInteger(
                    Objects.requireNonNull(execution).call(importNames.getOrDefault(slots.get(0), ""), args));
        } catch (RuntimeException e) {
            stopReason = Runner.reason(e);
            return runtime.createV8ValueInteger(STOP);
        }
    }

    @Override
    public byte[] read(int at, int length) {
        checkBounds(at, length);
        byte[] bytes = new byte[length];
        memory.get(at, bytes);
        return bytes;
    }

    @Override
    public void write(int at, byte[] bytes) {
        checkBounds(at, bytes.length);
        memory.put(at, bytes);
    }

    private void checkBounds(int at, int length) {
        if (at < 0 || length < 0 || length > memory.capacity() - at) {
            throw new IndexOutOfBoundsException("out of bounds memory access in a WASI call");
        }
    }
}
