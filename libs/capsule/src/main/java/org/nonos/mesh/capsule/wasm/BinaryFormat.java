package org.nonos.mesh.capsule.wasm;

import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** Values of the binary format (WebAssembly Core Specification 2.0, §5.2 and §5.3). */
final class BinaryFormat {
    static final int I32 = 0x7f;
    static final int I64 = 0x7e;
    static final int F32 = 0x7d;
    static final int F64 = 0x7c;
    static final int V128 = 0x7b;
    private static final int FUNCREF = 0x70;
    private static final int EXTERNREF = 0x6f;

    private BinaryFormat() {}

    /** LEB128, without its sign. */
    static long number(ByteReader in) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            int next = in.u8();
            value |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                return value;
            }
        }
        refuse(in, "an unterminated number");
        return 0;
    }

    /** @param what is counted, for the refusal */
    static int count(ByteReader in, int most, String what) {
        long count = number(in);
        if (count < 0 || count > most) {
            refuse(in, "more than " + most + " " + what);
        }
        return in.failed() ? 0 : (int) count;
    }

    /** The length of something that follows. */
    static int length(ByteReader in) {
        long length = number(in);
        if (length < 0 || length > in.remaining()) {
            refuse(in, "a part that runs past its end; the file is damaged or incomplete");
        }
        return in.failed() ? 0 : (int) length;
    }

    static void valueType(ByteReader in, int type) {
        if ((type < F64 || type > I32) && type != FUNCREF && type != EXTERNREF) {
            refuse(in, "a type for exceptions or garbage collection, which are not supported");
        }
    }

    /** @param what the module has */
    static void refuse(ByteReader in, String what) {
        in.fail("outside-profile", "the module has " + what);
    }

    static byte[] leb(long value) {
        ByteWriter out = new ByteWriter(5);
        long rest = value;
        for (; rest >= 0x80; rest >>= 7) {
            out.u8((int) (rest & 0x7f) | 0x80);
        }
        return out.u8((int) rest).toArray();
    }
}
