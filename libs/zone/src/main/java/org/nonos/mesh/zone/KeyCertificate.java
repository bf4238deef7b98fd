package org.nonos.mesh.zone;

import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Hashes;

/** The root key's statement that a working key signs the heads of an epoch. Every head begins with one. */
record KeyCertificate(byte[] rootKey, long epoch, byte[] workingKey, byte[] signature) {

    private static final int FORMAT = 1;
    private static final String DOMAIN = "zone-certificate";

    static KeyCertificate issue(HybridKey root, long epoch, byte[] workingKey, RandomGenerator random) {
        byte[] rootKey = root.publicKey();
        return new KeyCertificate(
                rootKey, epoch, workingKey, root.sign(DOMAIN, signedPart(rootKey, epoch, workingKey), random));
    }

    /** Does not verify. */
    static KeyCertificate read(ByteReader in) {
        if (in.u8() != FORMAT || in.u8() != HybridKey.SUITE) {
            in.fail("unknown-version", "the zone has a newer format; update this program");
        }
        return new KeyCertificate(
                in.bytes(HybridKey.PUBLIC_BYTES),
                in.u32(),
                in.bytes(HybridKey.PUBLIC_BYTES),
                in.bytes(HybridKey.SIGNATURE_BYTES));
    }

    static ZoneId zoneOf(byte[] rootKey) {
        return new ZoneId(
                Hashes.domain("zone", new byte[] {HybridKey.SUITE}, rootKey).toArray());
    }

    ZoneId zone() {
        return zoneOf(rootKey);
    }

    boolean verifies() {
        return epoch >= 1 && HybridKey.verify(rootKey, DOMAIN, signedPart(rootKey, epoch, workingKey), signature);
    }

    byte[] encode() {
        return new ByteWriter()
                .bytes(signedPart(rootKey, epoch, workingKey))
                .bytes(signature)
                .toArray();
    }

    private static byte[] signedPart(byte[] rootKey, long epoch, byte[] workingKey) {
        return new ByteWriter()
                .u8(FORMAT)
                .u8(HybridKey.SUITE)
                .bytes(rootKey)
                .u32(epoch)
                .bytes(workingKey)
                .toArray();
    }
}
