package org.nonos.mesh.capsule.wasm;

import static org.nonos.mesh.capsule.wasm.BinaryFormat.count;
import static org.nonos.mesh.capsule.wasm.BinaryFormat.number;
import static org.nonos.mesh.capsule.wasm.BinaryFormat.refuse;

import org.nonos.mesh.protocol.wire.ByteReader;

/** Reads globals and segments (Core Specification 2.0, §5.5), so that no type or instruction outside the profile reaches an engine in them. */
final class Initializers {
    private static final int END = 0x0b;
    private static final int PASSIVE = 1;
    private static final int EXPLICIT_INDEX = 2;
    private static final int EXPRESSIONS = 4;

    private final ModuleContext context;
    private final ByteReader in;

    Initializers(ModuleContext context) {
        this.context = context;
        this.in = context.in;
    }

    void global() {
        context.valueType();
        count(in, 1, "as the flags of a global");
        expression();
    }

    void elementSegment() {
        int flags = count(in, PASSIVE | EXPLICIT_INDEX | EXPRESSIONS, "as the flags of an element segment");
        boolean expressions = (flags & EXPRESSIONS) != 0;
        destination(flags);
        if ((flags & (PASSIVE | EXPLICIT_INDEX)) != 0) {
            int kind = in.u8();
            if (expressions) {
                context.valueType(kind);
            }
        }
        for (int left = count(in, context.limits.tableEntries(), "entries in an element segment");
                left > 0 && !in.failed();
                left--) {
            if (expressions) {
                expression();
            } else {
                number(in);
            }
        }
    }

    void dataSegment() {
        destination(count(in, EXPLICIT_INDEX, "as the flags of a data segment"));
        in.bytes(BinaryFormat.length(in));
    }

    private void destination(int flags) {
        if ((flags & PASSIVE) == 0) {
            if ((flags & EXPLICIT_INDEX) != 0) {
                number(in);
            }
            expression();
        }
    }

    private void expression() {
        for (int opcode = in.u8(); opcode != END && !in.failed(); opcode = in.u8()) {
            switch (opcode) {
                case 0x23, 0x41, 0x42, 0xd2 -> number(in); // global.get, integer constants, ref.func
                case 0x43 -> in.u32();
                case 0x44 -> in.i64();
                case 0x6a, 0x6b, 0x6c, 0x7c, 0x7d, 0x7e -> {} // add, sub, mul
                case 0xd0 -> context.valueType(); // ref.null
                case SimdInstructions.PREFIX -> SimdInstructions.read(context);
                default -> refuse(in, "instruction 0x" + Integer.toHexString(opcode) + " in a constant");
            }
        }
    }
}
