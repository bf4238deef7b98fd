package org.nonos.mesh.protocol.air;

import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.Decoded;

/** A frame that does not know which carrier brings it. Decoding does not look at the signature. */
public sealed interface AirFrame permits AirBeacon, AirSymbol {

    int MAGIC = 0x4e;

    /** What one datagram of a satellite holds. */
    int MAX_BYTES = 1_464;

    /** What one LoRa packet holds. */
    int LORA_BYTES = 254;

    /** A beacon may be followed by zeros, so that all frames of a stream have one length. */
    static Decoded<AirFrame> decode(byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            return Decoded.refused("oversized", bytes.length + " bytes, at most " + MAX_BYTES);
        }
        ByteReader in = new ByteReader(bytes);
        int type = in.u8() == MAGIC ? in.u8() : 0;
        AirFrame frame = switch (type) {
            case AirBeacon.TYPE -> AirBeacon.read(in);
            case AirSymbol.TYPE -> AirSymbol.read(in);
            default -> null;
        };
        if (frame == null) {
            return Decoded.refused("not-a-frame", "neither a beacon nor a symbol");
        }
        for (byte padding : in.bytes(in.remaining())) {
            if (padding != 0) {
                return Decoded.refused("trailing-bytes", "more than zeros follow the frame");
            }
        }
        return in.finish(() -> frame);
    }

    byte[] encode();
}
