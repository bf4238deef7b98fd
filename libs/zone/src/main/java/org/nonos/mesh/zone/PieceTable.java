package org.nonos.mesh.zone;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.wire.Hashes;

/** Finds pieces in the previous version by their hash. It takes 32 bytes a piece, and ignores those beyond its capacity. */
final class PieceTable {

    static final int MAX_PIECES = 1 << 19;

    /** Secret, so that nobody who supplies files can prepare collisions of the 128-bit hashes or of the slots. */
    private final byte[] salt;

    private final MessageDigest digest = Hashes.newSha256();
    private final MessageDigest sequence = Hashes.newSha256();
    private final long[] highHashes;
    private final long[] lowHashes;
    private final long[] positions;
    /** Open addressing: a piece's number plus one, or 0. */
    private final int[] slots;

    private int size;
    private long nextPosition;
    private int expected;

    PieceTable(long wantedCapacity, RandomGenerator random) {
        int capacity = Math.clamp(wantedCapacity, 1, MAX_PIECES);
        this.salt = ZoneCipher.randomKey(random);
        this.highHashes = new long[capacity];
        this.lowHashes = new long[capacity];
        this.positions = new long[capacity];
        this.slots = new int[2 * capacity];
    }

    /** Leaves out the content before this position. */
    void skipTo(long position) {
        nextPosition = position;
    }

    /** Lets the piece at this position win the next search. */
    void expect(long position) {
        int piece = Arrays.binarySearch(positions, 0, size, position);
        if (piece >= 0) {
            expected = piece;
        }
    }

    /** Adds the next piece of the previous version's content. */
    void add(byte[] buffer, int offset, int length) {
        put(buffer, offset, length, nextPosition);
        nextPosition += length;
    }

    /** Adds bytes for which {@link #find} is to return the given value. */
    void put(byte[] buffer, int offset, int length, long value) {
        ByteBuffer hash = hash(buffer, offset, length);
        if (size == positions.length) {
            return;
        }
        highHashes[size] = hash.getLong(0);
        lowHashes[size] = hash.getLong(Long.BYTES);
        positions[size++] = value;
        int slot = slotOf(hash);
        if (slots[slot] == 0) {
            slots[slot] = size;
        }
    }

    /** The piece's position in the previous content. Of equal pieces the one after the last match wins, so extents stay whole. */
    OptionalLong find(byte[] buffer, int offset, int length) {
        ByteBuffer hash = hash(buffer, offset, length);
        int piece = expected < size && matches(expected, hash) ? expected : slots[slotOf(hash)] - 1;
        if (piece < 0) {
            return OptionalLong.empty();
        }
        expected = piece + 1;
        return OptionalLong.of(positions[piece]);
    }

    /** Returns a hash of all pieces that were added or searched since the last call, which identifies a whole file. */
    byte[] endFile() {
        return sequence.digest();
    }

    private int slotOf(ByteBuffer hash) {
        int slot = Math.floorMod(hash.getLong(0), slots.length);
        while (slots[slot] != 0 && !matches(slots[slot] - 1, hash)) {
            slot = (slot + 1) % slots.length;
        }
        return slot;
    }

    private boolean matches(int piece, ByteBuffer hash) {
        return highHashes[piece] == hash.getLong(0) && lowHashes[piece] == hash.getLong(Long.BYTES);
    }

    private ByteBuffer hash(byte[] buffer, int offset, int length) {
        digest.update(salt);
        digest.update(buffer, offset, length);
        byte[] hash = digest.digest();
        sequence.update(hash);
        return ByteBuffer.wrap(hash);
    }
}
