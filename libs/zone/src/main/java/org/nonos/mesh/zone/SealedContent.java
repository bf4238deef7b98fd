package org.nonos.mesh.zone;

import java.util.List;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** A {@link ZoneContent} as a head carries it: the pack ids, with which its encoding begins, and the rest encrypted. */
record SealedContent(List<Bytes32> packs, byte[] salt, byte[] ciphertext) {

    private static final int CIPHERTEXT_BYTES = 3_072;
    private static final int PLAIN_BYTES = CIPHERTEXT_BYTES - ZoneCipher.TAG_BYTES;

    static final SealedContent NONE =
            new SealedContent(List.of(), new byte[ZoneCipher.KEY_BYTES], new byte[CIPHERTEXT_BYTES]);

    static Decoded<SealedContent> seal(ZoneContent content, ZoneAddress address, RandomGenerator random) {
        if (!content.labelsFit()) {
            return Decoded.refused(
                    "too-many-labels",
                    "the labels need more than " + ZoneContent.MAX_LABEL_BYTES
                            + " bytes; move some to another zone and delegate to it");
        }
        ByteReader encoded = new ByteReader(content.encodeSecret());
        List<Bytes32> packs = IdList.read(encoded, Snapshot.MAX_PACKS);
        ByteWriter plain = new ByteWriter(PLAIN_BYTES).var(encoded.bytes(encoded.remaining()));
        plain.bytes(new byte[PLAIN_BYTES - plain.size()]);
        byte[] salt = ZoneCipher.randomKey(random);
        return Decoded.ok(
                new SealedContent(packs, salt, cipher(address, salt).encrypt(0, plain.toArray(), PLAIN_BYTES)));
    }

    Decoded<ZoneContent> open(ZoneAddress address) {
        return cipher(address, salt)
                .decrypt(0, ciphertext)
                .map(plain -> IdList.write(new ByteWriter(), packs).bytes(new ByteReader(plain).var(PLAIN_BYTES)))
                .map(encoded -> ZoneContent.decode(encoded.toArray()))
                .orElse(Decoded.refused("wrong-key", "the address does not decrypt this head"));
    }

    private static ZoneCipher cipher(ZoneAddress address, byte[] salt) {
        return new ZoneCipher(ZoneCipher.derive("zone-content", address.toArray(), salt));
    }

    static SealedContent read(ByteReader in) {
        return new SealedContent(
                IdList.read(in, Snapshot.MAX_PACKS), in.bytes(ZoneCipher.KEY_BYTES), in.bytes(CIPHERTEXT_BYTES));
    }

    void write(ByteWriter out) {
        IdList.write(out, packs).bytes(salt).bytes(ciphertext);
    }
}
