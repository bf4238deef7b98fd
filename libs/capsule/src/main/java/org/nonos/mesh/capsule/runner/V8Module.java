package org.nonos.mesh.capsule.runner;

import com.caoccao.javet.exceptions.JavetException;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.capsule.wasm.RewrittenModule;

/** A module on V8. It has an isolate for each run under way, so at most one for each thread of the runner; they share the machine code. */
final class V8Module {
    private final CapsulePackage capsule;
    private final byte[] module;
    private final Deque<V8Isolate> idle = new ConcurrentLinkedDeque<>();

    /** @throws IllegalArgumentException with a clause for people, if the module is not valid */
    V8Module(CapsulePackage capsule, RewrittenModule module) {
        this.capsule = capsule;
        this.module = module.bytes();
        idle.push(newIsolate());
    }

    private V8Isolate newIsolate() {
        try {
            return new V8Isolate(module);
        } catch (JavetException e) {
            throw new IllegalArgumentException("the module is not valid: " + e.getMessage(), e);
        }
    }

    SandboxMessage.Ended run(SandboxMessage.Run run) {
        V8Isolate isolate = Objects.requireNonNullElseGet(idle.poll(), this::newIsolate);
        try {
            return isolate.run(capsule, run);
        } catch (JavetException e) {
            throw new IllegalArgumentException("the module cannot be started: " + e.getMessage(), e);
        } finally {
            idle.push(isolate);
        }
    }
}
