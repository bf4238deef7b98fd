package org.nonos.mesh.zone;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.Arrays;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/** The stored forms of keys. A checksum keeps a damaged seed from passing as the key of another zone. */
enum KeyFormat {
    ROOT("NMZR1", "root key"),
    WORKING("NMZW1", "working key");

    private static final int MAX_BODY_BYTES = 8_192;

    private final String magic;
    private final String description;

    KeyFormat(String magic, String description) {
        this.magic = magic;
        this.description = description;
    }

    byte[] wrap(byte[] body) {
        return new ByteWriter()
                .bytes(magic.getBytes(UTF_8))
                .var(body)
                .bytes32(Hashes.domain("zone-key-file", body))
                .toArray();
    }

    Decoded<ByteReader> unwrap(byte[] stored) {
        ByteReader in = new ByteReader(stored);
        if (!Arrays.equals(in.bytes(magic.length()), magic.getBytes(UTF_8))) {
            return Decoded.refused("not-a-key", "this is not a zone's " + description + ", or it has a newer format");
        }
        byte[] body = in.var(MAX_BODY_BYTES);
        return MessageDigest.isEqual(wrap(body), stored) ? Decoded.ok(new ByteReader(body)) : damaged();
    }

    <T> Decoded<T> damaged() {
        return Decoded.refused("damaged-key", "the " + description + " is damaged; use another copy of it");
    }
}
