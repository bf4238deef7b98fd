package org.nonos.mesh.capsule.wasm;

import java.util.HexFormat;

/** The instructions that replace any NaN of one type by the positive quiet NaN without payload. */
final class CanonicalNan {
    private static final String BITS_32 = "0000c07f";
    private static final String BITS_64 = "000000000000f87f";

    // The constant; then eq and select, or their vector forms.
    static final CanonicalNan F32 = new CanonicalNan(BinaryFormat.F32, "43" + BITS_32, "5b1b");

    static final CanonicalNan F64 = new CanonicalNan(BinaryFormat.F64, "44" + BITS_64, "611b");

    static final CanonicalNan F32X4 = new CanonicalNan(BinaryFormat.V128, "fd0c" + BITS_32.repeat(4), "fd41fd52");

    static final CanonicalNan F64X2 = new CanonicalNan(BinaryFormat.V128, "fd0c" + BITS_64.repeat(2), "fd47fd52");

    final int type;
    final byte[] constant;
    final byte[] compareAndSelect;

    private CanonicalNan(int type, String constant, String compareAndSelect) {
        this.type = type;
        this.constant = HexFormat.of().parseHex(constant);
        this.compareAndSelect = HexFormat.of().parseHex(compareAndSelect);
    }
}
