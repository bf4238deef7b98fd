package org.nonos.mesh.capsule.wasm;

import static org.nonos.mesh.capsule.wasm.BinaryFormat.count;
import static org.nonos.mesh.capsule.wasm.BinaryFormat.leb;
import static org.nonos.mesh.capsule.wasm.BinaryFormat.number;
import static org.nonos.mesh.capsule.wasm.BinaryFormat.refuse;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** Rewrites one function (Core Specification 2.0, §5.4): a step at its entry and in each turn of a loop, and one NaN after arithmetic. */
final class BodyRewriter {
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
    private static final int MEMORY_SIZE = 0x3f;
    private static final int MEMORY_GROW = 0x40;
    private static final int NO_RESULT = 0x40;
    private static final int I32_CONST = 0x41;
    private static final int I64_CONST = 0x42;
    private static final int F32_CONST = 0x43;
    private static final int F64_CONST = 0x44;
    private static final int I32_LE_U = 0x4d;
    private static final int I64_LT_S = 0x53;
    private static final int I32_SUB = 0x6b;
    private static final int I32_AND = 0x71;
    private static final int I64_SUB = 0x7d;
    private static final int I32_WRAP = 0xa7;
    private static final int I64_EXTEND_S = 0xac;

    private final byte[] module;
    private final ByteReader in;
    private final int globals;
    private final ModuleContext context;
    private final List<Integer> addedLocalTypes = new ArrayList<>(List.of(BinaryFormat.I64));
    private final ByteWriter out = new ByteWriter();
    private int locals;

    BodyRewriter(byte[] module, ModuleContext context, int parameters) {
        this.module = module;
        this.context = context;
        this.in = context.in;
        this.locals = parameters;
        this.globals = context.globals;
    }

    /** From where the reader stands. */
    byte[] rewrite(int length) {
        int end = in.position() + length;
        int groups = countLocals();
        byte[] declared = readLocals(groups);
        step();
        while (in.position() < end && !in.failed()) {
            instruction();
        }
        if (in.position() != end) {
            refuse(in, "a function that runs past its end");
        }
        ByteWriter body = new ByteWriter()
                .bytes(leb((long) groups + addedLocalTypes.size()))
                .bytes(declared);
        addedLocalTypes.forEach(type -> body.u8(1).u8(type));
        return body.bytes(out.toArray()).toArray();
    }

    private void instruction() {
        int from = in.position();
        int opcode = in.u8();
        if (opcode == SimdInstructions.PREFIX) {
            Optional<CanonicalNan> nan = SimdInstructions.read(context);
            copy(from);
            nan.ifPresent(this::oneNan);
            return;
        }
        passImmediates(opcode);
        if (opcode == MEMORY_GROW) {
            out.u8(LOCAL_TEE).bytes(addedLocal(BinaryFormat.I32));
        }
        copy(from);
        after(opcode);
    }

    private void copy(int from) {
        out.bytes(Arrays.copyOfRange(module, from, in.position()));
    }

    private int countLocals() {
        return count(in, context.limits.locals(), "locals in a function");
    }

    private byte[] readLocals(int groups) {
        int from = in.position();
        for (int i = 0; i < groups && !in.failed(); i++) {
            locals += countLocals();
            context.valueType();
            if (locals > context.limits.locals()) {
                refuse(in, "more than " + context.limits.locals() + " locals in a function");
            }
        }
        return Arrays.copyOfRange(module, from, in.position());
    }

    /** The index of a local for the code that is added here. The first is the i64 for steps. */
    private byte[] addedLocal(int type) {
        if (!addedLocalTypes.contains(type)) {
            addedLocalTypes.add(type);
        }
        return leb((long) locals + addedLocalTypes.indexOf(type));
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
                    context.valueType();
                }
            }
            case LOCAL_GET, LOCAL_SET, LOCAL_TEE -> index(locals);
            case GLOBAL_GET, GLOBAL_SET -> index(globals);
            case F32_CONST -> in.u32();
            case F64_CONST -> in.i64();
            case 0xd0 -> context.valueType(); // ref.null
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
                            + ": threads, exceptions, tail calls and garbage collection are not supported");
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
            context.valueType(first);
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
        } else if (opcode == MEMORY_GROW) {
            checkGrowth();
        } else if (opcode >= 0x8d && opcode <= 0x97 || opcode == 0xb6) {
            oneNan(CanonicalNan.F32);
        } else if (opcode >= 0x9b && opcode <= 0xa5 || opcode == 0xbb) {
            oneNan(CanonicalNan.F64);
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
    private void oneNan(CanonicalNan nan) {
        byte[] local = addedLocal(nan.type);
        out.u8(LOCAL_TEE).bytes(local).bytes(nan.constant);
        out.u8(LOCAL_GET).bytes(local).u8(LOCAL_GET).bytes(local).bytes(nan.compareAndSelect);
    }

    /** {@code if (result < 0 && pages <= maximum - size) trap}: a module must not observe that this machine is short of memory. */
    private void checkGrowth() {
        byte[] result = addedLocal(BinaryFormat.I64);
        out.u8(I64_EXTEND_S).u8(LOCAL_TEE).bytes(result).u8(I32_WRAP);
        out.u8(LOCAL_GET).bytes(result).u8(I64_CONST).u8(0).u8(I64_LT_S);
        out.u8(LOCAL_GET).bytes(addedLocal(BinaryFormat.I32));
        // Signed LEB128 in two bytes, which hold up to 8,191 pages.
        out.u8(I32_CONST).u8((context.maxPages & 0x7f) | 0x80).u8(context.maxPages >> 7);
        out.u8(MEMORY_SIZE).u8(0).u8(I32_SUB).u8(I32_LE_U).u8(I32_AND);
        out.u8(IF).u8(NO_RESULT).u8(UNREACHABLE).u8(END);
    }
}
