package org.nonos.mesh.rendezvous;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * How client and service agree to multiplex a rendezvous. Earlier releases refuse a longer introduction, so the client's
 * offer is a prefix of its cookie. The service answers with one byte behind the ticket.
 */
final class MultiplexOffer {

    private static final byte[] PREFIX = "mesh-mx1".getBytes(StandardCharsets.US_ASCII);

    private MultiplexOffer() {}

    static Bytes32 newCookie(boolean offer, RandomGenerator random) {
        byte[] cookie = new byte[Bytes32.LENGTH];
        random.nextBytes(cookie);
        if (offer) {
            System.arraycopy(PREFIX, 0, cookie, 0, PREFIX.length);
        }
        return Bytes32.of(cookie);
    }

    static boolean isIn(Bytes32 cookie) {
        return Arrays.equals(cookie.toArray(), 0, PREFIX.length, PREFIX, 0, PREFIX.length);
    }

    static byte[] reply(Bytes32 ticket, boolean accepted) {
        return new ByteWriter().bytes32(ticket).u8(accepted ? 1 : 0).toArray();
    }

    static boolean isAccepted(byte[] reply) {
        return reply.length > Bytes32.LENGTH && reply[Bytes32.LENGTH] == 1;
    }
}
