package org.nonos.mesh.zone;

import java.util.Arrays;
import java.util.Optional;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import org.nonos.mesh.protocol.wire.Decoded;

/** Raw DEFLATE (RFC 1951) of independent blocks. */
final class Compression {

    private static final int SAMPLE_STRIDE = 13;
    private static final int MIN_SAMPLES = 1_024;

    private Compression() {}

    /** Empty unless a sixteenth is saved: plain blocks merge into one extent, and are cheaper to read. */
    static Optional<byte[]> deflate(byte[] block, int length) {
        if (looksRandom(block, length)) {
            return Optional.empty();
        }
        try (Deflater deflater = new Deflater(Deflater.BEST_SPEED, true)) {
            deflater.setInput(block, 0, length);
            deflater.finish();
            byte[] out = new byte[length - Math.ceilDiv(length, 16)];
            int size = deflater.deflate(out);
            return deflater.finished() ? Optional.of(Arrays.copyOf(out, size)) : Optional.empty();
        }
    }

    /** Whether sampled bytes collide hardly more than once in 256 pairs. DEFLATE is slowest on such data, and gains nothing. */
    private static boolean looksRandom(byte[] block, int length) {
        int[] counts = new int[256];
        long collisions = 0;
        for (int i = 0; i < length; i += SAMPLE_STRIDE) {
            collisions += counts[block[i] & 0xff]++;
        }
        long samples = length / SAMPLE_STRIDE;
        return samples >= MIN_SAMPLES && collisions < samples * samples / 2 / 220;
    }

    static Decoded<byte[]> inflate(byte[] deflated, int inflatedBytes) {
        try (Inflater inflater = new Inflater(true)) {
            inflater.setInput(deflated);
            byte[] block = new byte[inflatedBytes];
            boolean exact = inflater.inflate(block) == inflatedBytes && inflater.inflate(new byte[1]) == 0;
            return exact && inflater.finished() && inflater.getRemaining() == 0
                    ? Decoded.ok(block)
                    : Decoded.refused("bad-block", "a block does not have its stated size");
        } catch (DataFormatException e) {
            return Decoded.refused("bad-block", "a block cannot be inflated");
        }
    }
}
