package org.nonos.mesh.zone;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Locale;
import org.nonos.mesh.protocol.capsule.AccessKey;
import org.nonos.mesh.protocol.identity.Base32;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/** A zone's id and the secret that decrypts it. Only {@link #secretText} shows it; {@link ZoneLink#parse} reads it. */
public final class ZoneAddress {

    static final int CHARS = 63;
    public static final int SECRET_BYTES = 16;
    public static final int BYTES = ZoneId.BYTES + SECRET_BYTES;

    private static final int VERSION = 1;
    private static final int CHECKSUM_BITS = 22;
    private static final int DIGIT_BITS = 5;

    private final byte[] bytes;

    /** Takes the first {@link #BYTES} bytes. */
    public ZoneAddress(byte[] source) {
        this.bytes = Arrays.copyOf(source, BYTES);
    }

    public ZoneAddress(ZoneId id, byte[] readSecret) {
        this(new ByteWriter(BYTES).bytes(id.toArray()).bytes(readSecret).toArray());
    }

    /** From the address alone, in either case. */
    static Decoded<ZoneAddress> parse(String typed) {
        String digits = typed.toLowerCase(Locale.ROOT);
        if (digits.length() != CHARS) {
            return Decoded.refused(
                    digits.length() < CHARS ? ZoneRefusal.CUT_OFF.code() : ZoneRefusal.MISTYPED.code(),
                    "the address has " + Plurals.count(digits.length(), "character") + " instead of " + CHARS
                            + "; copy it again");
        }
        // One more digit, of value zero, completes the last byte.
        return switch (Base32.decode(digits + "a")) {
            case Decoded.Ok<byte[]>(byte[] all) -> verify(all, digits);
            case Decoded.Refused<byte[]> refused ->
                Decoded.refused(ZoneRefusal.MISTYPED.code(), "in the address, " + refused.detail() + "; copy it again");
        };
    }

    /** The checksum comes first, so that a mistyped last character is not reported as a newer version. */
    private static Decoded<ZoneAddress> verify(byte[] all, String digits) {
        ZoneAddress address = new ZoneAddress(all);
        int version = ByteBuffer.wrap(all).getInt(BYTES) >>> DIGIT_BITS & 31;
        if (!address.text(version).equals(digits)) {
            return Decoded.refused(
                    ZoneRefusal.MISTYPED.code(), "a character of the address is wrong or missing; copy it again");
        }
        return version == VERSION
                ? Decoded.ok(address)
                : Decoded.refused("unknown-version", "the address is of version " + version + "; update this program");
    }

    public ZoneId id() {
        return new ZoneId(bytes);
    }

    /** Returns the key that opens the zone's private releases. */
    public AccessKey accessKey() {
        return new AccessKey(Bytes32.of(ZoneCipher.derive("release-access", bytes)));
    }

    /** 63 base32 characters. Whoever has them can read every version of the zone. */
    public String secretText() {
        return text(VERSION);
    }

    private String text(int version) {
        long checksum = Hashes.domain("zone-address", bytes, new byte[] {(byte) version})
                        .start()
                >>> Long.SIZE - CHECKSUM_BITS;
        long trailer = (checksum << DIGIT_BITS | version) << DIGIT_BITS;
        return Base32.encode(new ByteWriter().bytes(bytes).u32(trailer).toArray())
                .substring(0, CHARS);
    }

    public byte[] toArray() {
        return bytes.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ZoneAddress that && MessageDigest.isEqual(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return id().hashCode();
    }

    @Override
    public String toString() {
        return "ZoneAddress[]";
    }
}
