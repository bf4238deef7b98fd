package org.nonos.mesh.capsule.wasm;

import static org.nonos.mesh.capsule.wasm.BinaryFormat.count;
import static org.nonos.mesh.capsule.wasm.BinaryFormat.leb;
import static org.nonos.mesh.capsule.wasm.BinaryFormat.number;
import static org.nonos.mesh.capsule.wasm.BinaryFormat.refuse;
import static org.nonos.mesh.capsule.wasm.BinaryFormat.valueType;

import java.util.Arrays;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** Rewrites one function (Core Specification 2.0, §5.4): a step at its entry and in each turn of a loop, and one NaN after arithmetic. */
final class BodyRewriter {
    private static final int MOST_LOCALS = 2_000;

    private static final int UNREACHABLE = 0x00;
    private static final int BLOCK = 0x02;
    private static final int LOOP = 0x03;
    private static final int IF = 0x04;
    private static final int END = 0x0b;
    private static final int SELECT = 0x1b;
    private static final int LOCAL_GET = 0x20;
    private static final int LOCAL_SET = 0x21;
    private static final int LOCAL_TEE = 0x22;
    private static final int GLOBAL_GET = 0x23;
    private static final int GLOBAL_SET = 0x24;
    private static final int NO_RESULT = 0x40;
    private static final int I64_CONST = 0x42;
    private static final int F32_CONST = 0x43;
    private static final int F64_CONST = 0x44;
    private static final int I64_LT_S = 0x53;
    private static final int F32_EQ = 0x5b;
    private static final int F64_EQ = 0x61;
    private static final int I64_SUB = 0x7d;
    private static final byte[] F32_NAN = {F32_CONST, 0, 0, (byte) 0xc0, 0x7f};
    private static final byte[] F64_NAN = {F64_CONST, 0, 0, 0, 0, 0, 0, (byte) 0xf8, 0x7f};

    private final byte[] module;
    private final ByteReader in;
    private final int globals;
    private final ByteWriter out = new ByteWriter();
    private int locals;

    /** @param globals how many the module has; the next counts the steps */
    BodyRewriter(byte[] module, ByteReader in, int parameters, int globals) {
        this.module = module;
        this.in = in;
        this.locals = parameters;
        this.globals = globals;
    }

    /** From where the reader stands. */
    byte[] rewrite(int length) {
        int end = in.position() + length;
        declareLocals();
        step();
        while (in.position() < end && !in.failed()) {
            int from = in.position();
            int opcode = in.u8();
            passImmediates(opcode);
            copy(from);
            after(opcode);
        }
        if (in.position() != end) {
            refuse(in, "a function that runs past its end");
        }
        return out.toArray();
    }

    private void copy(int from) {
        out.bytes(Arrays.copyOfRange(module, from, in.position()));
    }

    /** Three more, for what is added here: an i64, an f32 and an f64. */
    private void declareLocals() {
        int groups = count(in, MOST_LOCALS, "locals in a function");
        int from = in.position();
        for (int i = 0; i < groups && !in.failed(); i++) {
            locals += count(in, MOST_LOCALS, "locals in a function");
            valueType(in);
        }
        if (locals > MOST_LOCALS) {
            refuse(in, "more than " + MOST_LOCALS + " locals in a function");
        }
        out.bytes(leb(groups + 3));
        copy(from);
        out.u8(1).u8(BinaryFormat.I64).u8(1).u8(BinaryFormat.F32).u8(1).u8(BinaryFormat.F64);
    }

    /** The list of all that is allowed. */
    private void passImmediates(int opcode) {
        switch (opcode) {
            case UNREACHABLE,
                    0x01,
                    0x05,
                    END,
                    0x0f,
                    0x1a,
                    SELECT,
                    0xd1 -> {} // also nop, else, return, drop, ref.is_null
            case BLOCK, LOOP, IF -> blockType();
            // br, br_if, call, table.get and .set, memory.size and .grow, constants, ref.func
            case 0x0c, 0x0d, 0x10, 0x25, 0x26, 0x3f, 0x40, 0x41, I64_CONST, 0xd2 -> numbers(1);
            case 0x0e -> numbers(count(in, 65_520, "targets of a branch") + 1);
            case 0x11 -> numbers(2); // call_indirect
            case 0x1c -> {
                if (count(in, 1, "type in a select") == 1) {
                    valueType(in);
                }
            }
            case LOCAL_GET, LOCAL_SET, LOCAL_TEE -> index(locals);
            case GLOBAL_GET, GLOBAL_SET -> index(globals);
            case F32_CONST -> in.u32();
            case F64_CONST -> in.i64();
            case 0xd0 -> valueType(in); // ref.null
            case 0xfc -> bulk(count(in, 17, "as the number of a bulk instruction"));
            default -> memoryOrNumeric(opcode);
        }
    }

    private void memoryOrNumeric(int opcode) {
        if (opcode >= 0x28 && opcode <= 0x3e) {
            count(in, 3, "as an alignment");
            numbers(1);
        } else if (opcode < 0x45 || opcode > 0xc4) {
            refuse(
                    in,
                    "instruction 0x" + Integer.toHexString(opcode)
                            + ": threads, SIMD, exceptions, tail calls and garbage collection are not run");
        }
    }

    /** Saturating conversions have no immediates; init and copy of memory and tables have two. */
    private void bulk(int number) {
        numbers(number < 8 ? 0 : number <= 14 && number % 2 == 0 ? 2 : 1);
    }

    private void blockType() {
        int first = in.u8();
        // A type's index; the bound keeps out a value type that is spelled in two bytes.
        if (first >= 0x80) {
            count(in, 63, "times 128 types");
        } else if (first > NO_RESULT) {
            valueType(in, first);
        }
    }

    private void numbers(int count) {
        for (int i = 0; i < count && !in.failed(); i++) {
            number(in);
        }
    }

    /** What is added here must stay out of the module's reach. */
    private void index(int declared) {
        if (Long.compareUnsigned(number(in), declared) >= 0) {
            refuse(in, "a variable that it does not declare");
        }
    }

    /** The ranges run from ceil to max; the single ones are demote and promote. */
    private void after(int opcode) {
        if (opcode == LOOP) {
            step();
        } else if (opcode >= 0x8d && opcode <= 0x97 || opcode == 0xb6) {
            oneNan(leb(locals + 1), F32_NAN, F32_EQ);
        } else if (opcode >= 0x9b && opcode <= 0xa5 || opcode == 0xbb) {
            oneNan(leb(locals + 2), F64_NAN, F64_EQ);
        }
    }

    /** {@code if (--stepsLeft < 0) trap} */
    private void step() {
        out.u8(GLOBAL_GET).bytes(leb(globals)).u8(I64_CONST).u8(1).u8(I64_SUB);
        out.u8(LOCAL_TEE).bytes(leb(locals)).u8(GLOBAL_SET).bytes(leb(globals));
        out.u8(LOCAL_GET).bytes(leb(locals)).u8(I64_CONST).u8(0).u8(I64_LT_S);
        out.u8(IF).u8(NO_RESULT).u8(UNREACHABLE).u8(END);
    }

    /** {@code x == x ? x : NaN} */
    private void oneNan(byte[] local, byte[] nan, int equal) {
        out.u8(LOCAL_TEE).bytes(local).bytes(nan);
        out.u8(LOCAL_GET).bytes(local).u8(LOCAL_GET).bytes(local).u8(equal).u8(SELECT);
    }
}
