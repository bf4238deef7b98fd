package org.nonos.mesh.protocol.gossip;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Eight-byte names of items for announcements. Each node picks a salt of its own and tells it in HELLO; whoever
 * announces to it or pulls on its behalf uses that salt. So two items that collide for one node do not collide for the
 * next, and nobody can prepare an item that hides another from the whole mesh.
 */
public final class SaltedIds {

    public static final int BYTES = 8;

    private SaltedIds() {}

    /** The first eight bytes, as a number, of the domain hash of salt and item id. */
    public static long of(long salt, Bytes32 itemId) {
        byte[] saltBytes = new ByteWriter(BYTES).i64(salt).toArray();
        return new ByteReader(Hashes.domain("gossip-salted-id", saltBytes, itemId.toArray())
                        .toArray())
                .i64();
    }

    /** Gives what {@link SaltedIds#of} gives, from one digest and one buffer. For one thread. */
    public static final class Hasher {
        private static final byte[] DOMAIN = "nonos-mesh-v1/gossip-salted-id\0".getBytes(StandardCharsets.US_ASCII);

        private final MessageDigest digest = Hashes.newSha256();
        private final ByteBuffer input =
                ByteBuffer.allocate(DOMAIN.length + BYTES + Bytes32.LENGTH).put(DOMAIN);

        public long of(long salt, Bytes32 itemId) {
            input.putLong(DOMAIN.length, salt).put(DOMAIN.length + BYTES, itemId.toArray());
            return ByteBuffer.wrap(digest.digest(input.array())).getLong();
        }
    }
}
