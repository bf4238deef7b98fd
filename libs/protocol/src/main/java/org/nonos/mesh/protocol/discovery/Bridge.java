package org.nonos.mesh.protocol.discovery;

import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Where a node takes links in the disguise of a pluggable transport. Whoever has the arguments can unmask it, so it stands only in
 * invitations: {@code transport text | arguments text | endpoint}.
 *
 * @param arguments {@code key=value;…}, as a client hands them to the transport
 */
public record Bridge(String transport, String arguments, Endpoint endpoint) {

    public static final int MAX_ARGUMENT_BYTES = 200;

    private static final int MAX_TRANSPORT_BYTES = 16;

    byte[] encode() {
        return new ByteWriter()
                .text(transport)
                .text(arguments)
                .bytes(endpoint.encode())
                .toArray();
    }

    static Decoded<Bridge> decode(byte[] value) {
        ByteReader in = new ByteReader(value);
        String transport = in.text(MAX_TRANSPORT_BYTES);
        String arguments = in.text(MAX_ARGUMENT_BYTES);
        byte[] place = in.bytes(in.remaining());
        return in.finish(() -> place)
                .then(Endpoint::decode)
                .then(endpoint -> endpoint.isAddress()
                        ? Decoded.ok(new Bridge(transport, arguments, endpoint))
                        : Decoded.refused("bad-endpoint", "its bridge has no IP address"));
    }

    @Override
    public String toString() {
        return "Bridge[" + transport + "]";
    }
}
