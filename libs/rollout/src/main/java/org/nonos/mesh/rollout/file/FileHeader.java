package org.nonos.mesh.rollout.file;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.ZoneCipher;

/**
 * Begins a release file. It is the only part that is not encrypted, and shows no more than the file's length and its kind of readers.
 *
 * @param bodyBytes is the length of the records and the content, before encryption
 * @param slots each hold the file's key, encrypted for one secret
 */
public record FileHeader(Audience audience, long bodyBytes, Bytes32 salt, List<byte[]> slots) {

    /** This many bytes tell a release file from any other. */
    public static final int MAGIC_BYTES = 8;

    /** One slot is for the zone's link, and the others are for realm keys. */
    static final int SLOTS = 1 + RealmKeys.MAX_KEYS;

    static final int SEGMENT_BYTES = 65_536;

    private static final int SLOT_BYTES = ZoneCipher.KEY_BYTES + ZoneCipher.TAG_BYTES;

    /** The length of every header. */
    public static final int BYTES = MAGIC_BYTES + 1 + 1 + 8 + Bytes32.LENGTH + SLOTS * SLOT_BYTES + Bytes32.LENGTH;

    /** The number of a segment must fit its nonce. */
    private static final long MAX_BODY_BYTES = (long) Integer.MAX_VALUE * SEGMENT_BYTES;

    private static final byte[] MAGIC = "MESHFILE".getBytes(US_ASCII);
    private static final int FORMAT = 1;

    /** Says who can open a file. The order is part of the format. */
    public enum Audience {
        EVERYBODY,
        /** Those who have a realm key of the closed mesh, or the zone's link. */
        MEMBERS,
        LINK_HOLDERS
    }

    /** Returns the secret of a file that everybody may read. */
    public static byte[] publicSecret() {
        return new byte[0];
    }

    /** Returns whether these are the first bytes of a release file. */
    public static boolean begins(byte[] start) {
        return start.length >= MAGIC_BYTES && Arrays.equals(start, 0, MAGIC_BYTES, MAGIC, 0, MAGIC_BYTES);
    }

    static FileHeader create(
            Audience audience, long bodyBytes, byte[] key, List<byte[]> secrets, RandomGenerator random) {
        if (secrets.isEmpty() || secrets.size() > SLOTS) {
            throw new IllegalArgumentException("a file has 1 to " + SLOTS + " secrets");
        }
        Bytes32 salt = Bytes32.of(ZoneCipher.randomKey(random));
        // The unused slots are sealed for random secrets, so that they look like the others.
        return new FileHeader(
                audience,
                bodyBytes,
                salt,
                Stream.concat(secrets.stream(), Stream.generate(() -> ZoneCipher.randomKey(random)))
                        .limit(SLOTS)
                        .map(secret -> slotCipher(salt, secret).encrypt(0, key, key.length))
                        .toList());
    }

    /** Reads the first {@link #BYTES} bytes of a file, or all of a shorter one. */
    public static Decoded<FileHeader> decode(byte[] bytes) {
        if (!begins(bytes)) {
            return Decoded.refused("not-a-release-file", "this is not a release file");
        }
        if (bytes.length < BYTES) {
            return FileRefusals.cutOff();
        }
        ByteReader in = new ByteReader(bytes, MAGIC_BYTES, BYTES - MAGIC_BYTES);
        if (in.u8() != FORMAT) {
            return Decoded.refused(
                    "unknown-version", "the file is damaged, or has a format that needs a newer release of this node");
        }
        int audience = in.u8();
        long bodyBytes = in.i64();
        Bytes32 salt = in.bytes32();
        List<byte[]> slots =
                Stream.generate(() -> in.bytes(SLOT_BYTES)).limit(SLOTS).toList();
        if (audience >= Audience.values().length || bodyBytes < 1 || bodyBytes > MAX_BODY_BYTES) {
            return FileRefusals.altered();
        }
        FileHeader header = new FileHeader(List.of(Audience.values()).get(audience), bodyBytes, salt, slots);
        return header.checksum().equals(in.bytes32()) ? Decoded.ok(header) : FileRefusals.altered();
    }

    byte[] encode() {
        return new ByteWriter(BYTES).bytes(fields()).bytes32(checksum()).toArray();
    }

    private byte[] fields() {
        ByteWriter out = new ByteWriter(BYTES)
                .bytes(MAGIC)
                .u8(FORMAT)
                .u8(List.of(Audience.values()).indexOf(audience))
                .u63(bodyBytes)
                .bytes32(salt);
        slots.forEach(out::bytes);
        return out.toArray();
    }

    private Bytes32 checksum() {
        return Hashes.domain("release-file-header", fields());
    }

    /** Returns the length of the whole file. */
    public long fileBytes() {
        return BYTES + bodyBytes + Math.ceilDiv(bodyBytes, SEGMENT_BYTES) * ZoneCipher.TAG_BYTES;
    }

    /** Refuses a file whose length is known, and is not the one that it was written with. */
    public Decoded<FileHeader> withLength(long actualBytes) {
        if (actualBytes == fileBytes()) {
            return Decoded.ok(this);
        }
        return actualBytes < fileBytes() ? FileRefusals.cutOff(actualBytes, fileBytes()) : FileRefusals.overlong();
    }

    /** Returns the file's key if a slot was sealed for this secret. */
    public Optional<byte[]> keyFor(byte[] secret) {
        ZoneCipher cipher = slotCipher(salt, secret);
        return slots.stream().flatMap(slot -> cipher.decrypt(0, slot).stream()).findFirst();
    }

    private static ZoneCipher slotCipher(Bytes32 salt, byte[] secret) {
        return new ZoneCipher(ZoneCipher.derive("release-file-slot", salt.toArray(), secret));
    }

    /** The key depends on the checksum, so no segment opens under a changed header. */
    ZoneCipher bodyCipher(byte[] key) {
        return new ZoneCipher(
                ZoneCipher.derive("release-file-body", key, checksum().toArray()));
    }
}
