package org.nonos.mesh.capsule.wasm;

import static org.nonos.mesh.capsule.wasm.BinaryFormat.refuse;

import org.nonos.mesh.protocol.wire.ByteReader;

/** What the rewriter has learnt of a module so far. */
final class ModuleContext {
    final ByteReader in;
    final ModuleLimits limits;

    /** How many the module has; the next counts the steps. */
    int globals;

    int maxPages;
    boolean usesSimd;

    ModuleContext(ByteReader in, ModuleLimits limits) {
        this.in = in;
        this.limits = limits;
    }

    void valueType() {
        valueType(in.u8());
    }

    void valueType(int type) {
        if (type == BinaryFormat.V128) {
            requireSimd();
        } else {
            BinaryFormat.valueType(in, type);
        }
    }

    void requireSimd() {
        usesSimd = true;
        if (!limits.simd()) {
            refuse(in, "SIMD, which profile 1 lacks");
        }
    }
}
