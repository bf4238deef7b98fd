package org.nonos.mesh.capsule;

import org.nonos.mesh.protocol.wire.ByteReader;

/** The rules of rewriter and WASI. Receipts depend on them, so any change that a module can observe needs a new profile. */
public enum RunProfile {
    /** A read-only folder, 64 MiB of memory, no SIMD. */
    V1(1),
    /** Adds a writable file system, input and output files, SIMD and higher limits. */
    V2(2);

    private final int number;

    RunProfile(int number) {
        this.number = number;
    }

    /** The first byte of a run record. */
    public int number() {
        return number;
    }

    static RunProfile read(ByteReader in) {
        int number = in.u8();
        if (number != V1.number && number != V2.number) {
            in.fail("unknown-profile", "it is not a run record of profile 1 or 2");
        }
        return number == V2.number ? V2 : V1;
    }
}
