package org.nonos.mesh.zone;

import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.SizeClasses;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * An encrypted capsule of a zone.
 *
 * @param number by which extents refer to it; it stays the same from version to version
 * @param dataBytes its plaintext without padding
 */
record Pack(int number, Bytes32 capsuleId, byte[] key, int dataBytes) {

    /** The plaintext of one capsule chunk. */
    static final int CHUNK_BYTES = ShardLayout.CHUNK_BYTES - ZoneCipher.TAG_BYTES;

    /** The plaintext of 1 GiB, the largest capsule that every release accepts by default. */
    static final int MAX_DATA_BYTES = 16_384 * CHUNK_BYTES;

    /** The length of the capsule for so much data. */
    static long capsuleBytes(int dataBytes) {
        return SizeClasses.padded(dataBytes + (long) Math.ceilDiv(dataBytes, CHUNK_BYTES) * ZoneCipher.TAG_BYTES);
    }
}
