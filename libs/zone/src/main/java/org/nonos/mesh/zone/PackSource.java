package org.nonos.mesh.zone;

import java.io.IOException;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Supplies chunks of packs, from disk or from holders. It sees only ciphertext. */
@FunctionalInterface
public interface PackSource {

    /**
     * Returns a capsule chunk that was <b>verified against the capsule id</b>, as transfers do. Encryption does not replace that
     * check: every reader has the keys, and could forge chunks that decrypt.
     *
     * @param index chosen by the zone's owner, so it may lie beyond the capsule's end
     */
    byte[] chunk(Bytes32 capsuleId, int index) throws IOException;

    /**
     * Announces a chunk that a stream will ask for, in the order of use.
     *
     * @return false if the source takes no more announcements for now
     */
    default boolean prefetch(Bytes32 capsuleId, int index) {
        return false;
    }
}
