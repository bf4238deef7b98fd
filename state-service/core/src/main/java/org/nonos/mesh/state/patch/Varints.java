package org.nonos.mesh.state.patch;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Reads and writes unsigned LEB128 numbers. They have at most 42 bits, so that sums of them cannot overflow. */
final class Varints {

    private static final int MAX_BITS = 42;

    private Varints() {}

    static void write(OutputStream out, long number) throws IOException {
        long rest = number;
        for (; rest >= 0x80; rest >>>= 7) {
            out.write((int) (rest & 0x7f) | 0x80);
        }
        out.write((int) rest);
    }

    static long read(InputStream in) throws IOException, MalformedPatch {
        long number = 0;
        for (int shift = 0; shift < MAX_BITS; shift += 7) {
            int next = in.read();
            MalformedPatch.require(next >= 0, "a number in the patch is cut off");
            number |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                return number;
            }
        }
        throw new MalformedPatch("a number in the patch is too long");
    }

    static void writeSigned(OutputStream out, long number) throws IOException {
        write(out, number << 1 ^ number >> 63);
    }

    static long readSigned(InputStream in) throws IOException, MalformedPatch {
        long zigzag = read(in);
        return zigzag >>> 1 ^ -(zigzag & 1);
    }
}
