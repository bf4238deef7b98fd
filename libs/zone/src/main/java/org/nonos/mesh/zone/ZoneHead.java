package org.nonos.mesh.zone;

import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * The signed record of what a zone contains and until when. Every instance has verified signatures; whether it is the head to
 * use is for {@link HeadSelector} to say. A zone's heads are ordered by version, signing time and hash.
 */
public final class ZoneHead implements Comparable<ZoneHead> {

    /** The size of every head. */
    public static final int BYTES = 16_384;

    private static final int SIGNED_BYTES = BYTES - HybridKey.SIGNATURE_BYTES;
    private static final String DOMAIN = "zone-head";

    /** Covers a clock that is set to the wrong time zone. Without a bound, post-dating would extend a head's lifetime. */
    private static final long MAX_CLOCK_SKEW_MILLIS = Duration.ofDays(1).toMillis();

    private static final Comparator<ZoneHead> ORDER = Comparator.comparing(ZoneHead::version)
            .thenComparingLong(ZoneHead::signedAtMillis)
            .thenComparing(head -> head.hash);

    private final KeyCertificate certificate;
    private final HeadBody body;
    private final ZoneId zone;
    private final byte[] signature;
    /** Without the signature, so that nobody can raise a head's rank by encoding its signature differently. */
    private final Bytes32 hash;

    private ZoneHead(KeyCertificate certificate, HeadBody body, byte[] signature) {
        this.certificate = certificate;
        this.body = body;
        this.zone = certificate.zone();
        this.signature = signature;
        this.hash = Hashes.domain(DOMAIN, signedPart(certificate, body));
    }

    /** Decodes its own result, so that no head leaves the owner that readers would refuse. */
    static Decoded<ZoneHead> sign(KeyCertificate certificate, HeadBody body, HybridKey key, RandomGenerator random) {
        return decode(
                new ZoneHead(certificate, body, key.sign(DOMAIN, signedPart(certificate, body), random)).encode());
    }

    /** From bytes of unknown origin; needs no address. */
    public static Decoded<ZoneHead> decode(byte[] bytes) {
        return decodeStored(bytes).then(ZoneHead::verified);
    }

    /** Skips the signatures, which take milliseconds: only for a verified head that the caller stored with authentication. */
    public static Decoded<ZoneHead> decodeStored(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        KeyCertificate certificate = KeyCertificate.read(in);
        HeadBody body = HeadBody.read(in);
        byte[] padding = in.bytes(SIGNED_BYTES - in.position());
        if (!Arrays.equals(padding, new byte[padding.length])) {
            in.fail("bad-head", "the padding is not zero");
        }
        byte[] signature = in.bytes(HybridKey.SIGNATURE_BYTES);
        return in.finish(() -> new ZoneHead(certificate, body, signature));
    }

    private Decoded<ZoneHead> verified() {
        return HybridKey.verify(certificate.workingKey(), DOMAIN, signedPart(certificate, body), signature)
                        && certificate.verifies()
                ? Decoded.ok(this)
                : Decoded.refused("bad-signature", "the head is not signed by the zone's keys");
    }

    private static byte[] signedPart(KeyCertificate certificate, HeadBody body) {
        ByteWriter out = new ByteWriter(SIGNED_BYTES).bytes(certificate.encode());
        body.write(out);
        return out.bytes(new byte[SIGNED_BYTES - out.size()]).toArray();
    }

    public byte[] encode() {
        return new ByteWriter(BYTES)
                .bytes(signedPart(certificate, body))
                .bytes(signature)
                .toArray();
    }

    public ZoneId zone() {
        return zone;
    }

    /** Identifies this head. */
    public Bytes32 hash() {
        return hash;
    }

    public ZoneVersion version() {
        return new ZoneVersion(certificate.epoch(), body.revision());
    }

    public boolean isIn(Realm realm) {
        return realm.hasTag(body.realmTag());
    }

    public long signedAtMillis() {
        return body.signedAtMillis();
    }

    /** The first moment at which the head is expired. */
    public long expiresAtMillis() {
        return body.signedAtMillis() + body.lifetimeMillis();
    }

    /** Neither withdrawn nor expired. */
    public boolean isLive(long nowMillis) {
        return !isWithdrawn() && nowMillis < expiresAtMillis();
    }

    /** Whether it is dated so far ahead that nobody accepts it yet. */
    public boolean isPostdated(long nowMillis) {
        return signedAtMillis() - MAX_CLOCK_SKEW_MILLIS > nowMillis;
    }

    public boolean isWithdrawn() {
        return body.withdrawn();
    }

    /** Whether it is a withdrawal in the last epoch, which no rotation can follow. */
    public boolean isFinal() {
        return isWithdrawn() && certificate.epoch() == ZoneVersion.MAX_NUMBER;
    }

    /** How many mirrors should store the zone. */
    public int copies() {
        return body.copies();
    }

    public List<NodeId> mirrors() {
        return body.mirrors();
    }

    /** The capsule ids of all packs that this version needs. */
    public List<Bytes32> packs() {
        return body.content().packs();
    }

    /** Decrypts the content, whether or not the head has expired. */
    public Decoded<ZoneContent> open(ZoneAddress address) {
        // Every reader can encrypt for an address, so decryption alone does not show whose head this is.
        if (!address.id().equals(zone())) {
            return Decoded.refused("other-zone", "the head belongs to another zone");
        }
        return isWithdrawn()
                ? Decoded.refused(ZoneRefusal.WITHDRAWN.code(), "the zone is withdrawn")
                : body.content().open(address);
    }

    /** Returns the public part of the key that has signed this head. */
    public byte[] workingKey() {
        return certificate.workingKey().clone();
    }

    KeyCertificate certificate() {
        return certificate;
    }

    HeadBody body() {
        return body;
    }

    @Override
    public int compareTo(ZoneHead other) {
        return ORDER.compare(this, other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ZoneHead that && hash.equals(that.hash);
    }

    @Override
    public int hashCode() {
        return hash.hashCode();
    }

    @Override
    public String toString() {
        return "ZoneHead[" + version() + "]";
    }
}
