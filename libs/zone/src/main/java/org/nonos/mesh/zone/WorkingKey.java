package org.nonos.mesh.zone;

import java.util.Arrays;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.SignatureAlgorithm;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.onionservice.BlindedKey;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Signs the heads of one epoch. The parameter {@code latest} is the highest head known after a lookup. Signing is refused
 * with {@code superseded-key} if that head is by a later key, and with {@code last-revision} if no revision can follow it.
 */
public final class WorkingKey {

    private final byte[] seed;
    private final HybridKey key;
    private final ZoneAddress address;
    private final KeyCertificate certificate;

    WorkingKey(byte[] seed, ZoneAddress address, KeyCertificate certificate) {
        this.seed = seed;
        this.key = new HybridKey(seed);
        this.address = address;
        this.certificate = certificate;
    }

    public static Decoded<WorkingKey> decode(byte[] stored) {
        return KeyFormat.WORKING
                .unwrap(stored)
                .then(in -> {
                    byte[] seed = in.bytes(ZoneCipher.KEY_BYTES);
                    ZoneAddress address = new ZoneAddress(in.bytes(ZoneAddress.BYTES));
                    KeyCertificate certificate = KeyCertificate.read(in);
                    return in.finish(() -> new WorkingKey(seed, address, certificate));
                })
                .then(read -> read.isConsistent() ? Decoded.ok(read) : KeyFormat.WORKING.damaged());
    }

    private boolean isConsistent() {
        return certificate.zone().equals(address.id())
                && Arrays.equals(certificate.workingKey(), key.publicKey())
                && certificate.verifies();
    }

    public ZoneAddress address() {
        return address;
    }

    public long epoch() {
        return certificate.epoch();
    }

    /**
     * Signs the next revision; {@code too-many-labels} if they do not fit a head.
     *
     * @param latest empty for a new zone
     */
    public Decoded<ZoneHead> publish(
            Optional<ZoneHead> latest,
            ZoneContent content,
            HeadSettings settings,
            long nowMillis,
            RandomGenerator random) {
        return latest.map(this::revisionAfter)
                .orElse(Decoded.ok(1L))
                .then(revision -> SealedContent.seal(content, address, random)
                        .then(encrypted -> sign(HeadBody.of(settings, revision, nowMillis, encrypted), random)));
    }

    /**
     * Signs the same revision and content with new settings, so that it cannot override a later revision. Refused with {@code
     * withdrawn}, and with {@code earlier-epoch} for a head of a replaced key, whose content may be a thief's.
     */
    public Decoded<ZoneHead> renew(ZoneHead latest, HeadSettings settings, long nowMillis, RandomGenerator random) {
        if (isSupersededBy(latest)) {
            return superseded();
        }
        if (latest.isWithdrawn()) {
            return Decoded.refused(
                    ZoneRefusal.WITHDRAWN.code(), "the zone is withdrawn; publish a new version to use it again");
        }
        if (latest.version().epoch() < epoch()) {
            return Decoded.refused(
                    "earlier-epoch", "the current version was signed by a replaced key; publish a new version");
        }
        // A renewal must rank above the head that it renews, even after the clock was set back.
        long signedAtMillis = Math.max(nowMillis, latest.signedAtMillis() + 1);
        return sign(
                HeadBody.of(
                        settings,
                        latest.version().revision(),
                        signedAtMillis,
                        latest.body().content()),
                random);
    }

    /** Signs a revision without content, with the longest lifetime, so that it outlasts all earlier heads. */
    public Decoded<ZoneHead> withdraw(ZoneHead latest, long nowMillis, RandomGenerator random) {
        return revisionAfter(latest).then(revision -> sign(latest.body().withdrawal(revision, nowMillis), random));
    }

    /** Like {@link #withdraw}, but with the epoch's last revision, so that it also outranks versions that the signer does not know. */
    public Decoded<ZoneHead> withdrawEpoch(ZoneHead latest, long nowMillis, RandomGenerator random) {
        return isSupersededBy(latest)
                ? superseded()
                : sign(latest.body().withdrawal(ZoneVersion.MAX_NUMBER, nowMillis), random);
    }

    /** Whether this key can sign a head that follows that one. */
    public boolean canFollow(ZoneHead latest) {
        return revisionAfter(latest).asOptional().isPresent();
    }

    /** Lets a mirror serve the zone to browsers, or ends that. */
    public WebConsent consent(NodeId mirror, boolean given, RandomGenerator random) {
        return new WebConsent(
                address.id(),
                given,
                key.sign(WebConsent.DOMAIN, WebConsent.signedPart(address.id(), mirror, given), random));
    }

    /** Returns a one-time key that only those who know the factor can relate to this key. */
    public Signer blinded(byte[] factor) {
        return BlindedKey.of(HybridKey.seedOf(SignatureAlgorithm.ED25519, seed), factor);
    }

    /** Signs an order of the owner that is no head. Each kind of order has a domain of its own. */
    public byte[] signOrder(String domain, byte[] order, RandomGenerator random) {
        return key.sign(domain, order, random);
    }

    private Decoded<Long> revisionAfter(ZoneHead latest) {
        if (isSupersededBy(latest)) {
            return superseded();
        }
        long revision =
                latest.version().epoch() < epoch() ? 1 : latest.version().revision() + 1;
        return revision <= ZoneVersion.MAX_NUMBER
                ? Decoded.ok(revision)
                : Decoded.refused(
                        "last-revision",
                        "the last possible revision was signed, so the working key may be stolen; rotate it");
    }

    private boolean isSupersededBy(ZoneHead latest) {
        if (!latest.zone().equals(address.id())) {
            throw new IllegalArgumentException("the head belongs to another zone");
        }
        KeyCertificate other = latest.certificate();
        return other.epoch() > epoch()
                || other.epoch() == epoch() && !Arrays.equals(other.workingKey(), certificate.workingKey());
    }

    private static <T> Decoded<T> superseded() {
        return Decoded.refused(
                "superseded-key", "the zone has another working key now; use that one, or rotate with the root key");
    }

    Decoded<ZoneHead> sign(HeadBody body, RandomGenerator random) {
        return ZoneHead.sign(certificate, body, key, random);
    }

    /** The private key and the address, unencrypted. The root's private key is not among them. */
    public byte[] encodeSecret() {
        return KeyFormat.WORKING.wrap(new ByteWriter()
                .bytes(seed)
                .bytes(address.toArray())
                .bytes(certificate.encode())
                .toArray());
    }

    @Override
    public String toString() {
        return "WorkingKey[epoch " + epoch() + "]";
    }
}
