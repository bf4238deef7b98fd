package org.nonos.mesh.capsule.wasm;

import static org.nonos.mesh.capsule.wasm.BinaryFormat.count;
import static org.nonos.mesh.capsule.wasm.BinaryFormat.number;
import static org.nonos.mesh.capsule.wasm.BinaryFormat.refuse;

import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.protocol.wire.ByteReader;

/** The 128-bit vector instructions (Core Specification 2.0, §5.4.8). */
final class SimdInstructions {
    static final int PREFIX = 0xfd;

    private static final int CONST = 12;
    private static final int SHUFFLE = 13;
    private static final int LAST = 255;
    private static final int VECTOR_BYTES = 16;

    // Demote or promote; ceil, floor, trunc, nearest; sqrt, add, sub, mul, div, min, max.
    private static final Set<Integer> F32_ARITHMETIC =
            Set.of(94, 103, 104, 105, 106, 227, 228, 229, 230, 231, 232, 233);
    private static final Set<Integer> F64_ARITHMETIC =
            Set.of(95, 116, 117, 122, 148, 239, 240, 241, 242, 243, 244, 245);

    private SimdInstructions() {}

    /** Reads what follows the prefix, and returns the kind of NaN that the instruction can make. */
    static Optional<CanonicalNan> read(ModuleContext context) {
        ByteReader in = context.in;
        context.requireSimd();
        long number = number(in);
        if (number < 0 || number > LAST) {
            refuse(in, "relaxed SIMD, whose results depend on the processor; build it without -mrelaxed-simd");
        }
        int opcode = (int) number;
        boolean accessesMemory = opcode < CONST || (opcode >= 84 && opcode <= 93);
        boolean namesLane = (opcode >= 21 && opcode <= 34) || (opcode >= 84 && opcode <= 91);
        if (accessesMemory) {
            count(in, 4, "as an alignment");
            number(in);
        }
        if (namesLane) {
            in.u8();
        } else if (opcode == CONST || opcode == SHUFFLE) {
            in.bytes(VECTOR_BYTES);
        }
        if (F32_ARITHMETIC.contains(opcode)) {
            return Optional.of(CanonicalNan.F32X4);
        }
        return F64_ARITHMETIC.contains(opcode) ? Optional.of(CanonicalNan.F64X2) : Optional.empty();
    }
}
