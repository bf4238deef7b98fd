package org.nonos.mesh.routing;

import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * What a relay sends with its half of a handshake: {@code cycle u63 | anchor 32}, its newest anchor.
 *
 * @param anchor zeros where the relay has none
 */
public record CreatedMessage(long cycle, Bytes32 anchor) {

    static final CreatedMessage NONE = new CreatedMessage(0, Bytes32.ZERO);

    public byte[] encode() {
        return new ByteWriter().u63(cycle).bytes32(anchor).toArray();
    }

    public static Decoded<CreatedMessage> decode(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes);
        long cycle = reader.u63();
        Bytes32 anchor = reader.bytes32();
        return reader.finish(() -> new CreatedMessage(cycle, anchor));
    }
}
