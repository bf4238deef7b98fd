package org.nonos.mesh.state.message;

import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Says how many manifests and receipts the sender's trees hold, as {@code records u63}. The claim only decides how soon the receiver
 * reconciles.
 */
public record SizeFrame(long records) {

    public static final int MESSAGE = 3;

    public byte[] encode() {
        return new ByteWriter(Long.BYTES).u63(records).toArray();
    }

    public static Decoded<SizeFrame> decode(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes);
        long records = reader.u63();
        return reader.finish(() -> new SizeFrame(records));
    }
}
