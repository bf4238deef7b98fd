package org.nonos.mesh.state.reuse;

import org.nonos.mesh.protocol.capsule.ShardLayout;

/** A polynomial over the bytes modulo 2^64, which moves along by one byte in constant time (docs/spec/state.md, Reuse). */
public final class RollingChecksum {

    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

    /** The weight that the first byte of a full chunk has in its checksum. */
    private static final long FIRST_WEIGHT = power(ShardLayout.CHUNK_BYTES);

    private RollingChecksum() {}

    public static long of(byte[] chunk) {
        return of(chunk, 0, chunk.length);
    }

    static long of(byte[] bytes, int from, int length) {
        long checksum = 0;
        for (int i = from; i < from + length; i++) {
            checksum = (checksum + term(bytes[i])) * MULTIPLIER;
        }
        return checksum;
    }

    /** The checksum of a full chunk that begins one byte later. */
    static long roll(long checksum, byte leaving, byte entering) {
        return (checksum - term(leaving) * FIRST_WEIGHT + term(entering)) * MULTIPLIER;
    }

    private static long term(byte value) {
        return Byte.toUnsignedLong(value) + 1;
    }

    private static long power(int exponent) {
        long power = 1;
        for (int i = 0; i < exponent; i++) {
            power *= MULTIPLIER;
        }
        return power;
    }
}
