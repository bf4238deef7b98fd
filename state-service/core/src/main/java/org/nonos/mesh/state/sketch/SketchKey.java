package org.nonos.mesh.state.sketch;

import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * SipHash-2-4 (Aumasson and Bernstein, 2012) of one 64-bit word under a key that whoever asks for a sketch draws: nobody
 * can choose elements beforehand that fall into the same cells, or whose checksums cancel. Written for words, since a sketch
 * hashes every element of a set.
 *
 * @param k0 the key's first eight bytes, little-endian
 * @param k1 the key's last eight bytes, little-endian
 */
public record SketchKey(long k0, long k1) {

    /** Length of a key on the wire. */
    public static final int BYTES = 16;

    /** Reads a key of {@value #BYTES} bytes. */
    public static SketchKey read(ByteReader reader) {
        return new SketchKey(Long.reverseBytes(reader.i64()), Long.reverseBytes(reader.i64()));
    }

    /** Appends the key as {@link #read} takes it. */
    public ByteWriter write(ByteWriter writer) {
        return writer.i64(Long.reverseBytes(k0)).i64(Long.reverseBytes(k1));
    }

    /** The hash of the word's eight bytes, little-endian. */
    long hash(long word) {
        long v0 = k0 ^ 0x736f6d6570736575L;
        long v1 = k1 ^ 0x646f72616e646f6dL;
        long v2 = k0 ^ 0x6c7967656e657261L;
        long v3 = k1 ^ 0x7465646279746573L;
        // The second word of a message of eight bytes holds nothing but its length.
        long[] message = {word, (long) Long.BYTES << 56};
        for (long part : message) {
            v3 ^= part;
            for (int round = 0; round < 2; round++) {
                v0 += v1;
                v1 = Long.rotateLeft(v1, 13) ^ v0;
                v0 = Long.rotateLeft(v0, 32);
                v2 += v3;
                v3 = Long.rotateLeft(v3, 16) ^ v2;
                v0 += v3;
                v3 = Long.rotateLeft(v3, 21) ^ v0;
                v2 += v1;
                v1 = Long.rotateLeft(v1, 17) ^ v2;
                v2 = Long.rotateLeft(v2, 32);
            }
            v0 ^= part;
        }
        v2 ^= 0xff;
        for (int round = 0; round < 4; round++) {
            v0 += v1;
            v1 = Long.rotateLeft(v1, 13) ^ v0;
            v0 = Long.rotateLeft(v0, 32);
            v2 += v3;
            v3 = Long.rotateLeft(v3, 16) ^ v2;
            v0 += v3;
            v3 = Long.rotateLeft(v3, 21) ^ v0;
            v2 += v1;
            v1 = Long.rotateLeft(v1, 17) ^ v2;
            v2 = Long.rotateLeft(v2, 32);
        }
        return v0 ^ v1 ^ v2 ^ v3;
    }
}
