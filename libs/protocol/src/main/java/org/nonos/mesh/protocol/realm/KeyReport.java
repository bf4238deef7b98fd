package org.nonos.mesh.protocol.realm;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.identity.Signatures;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * A member's signed list of the keys that it accepts: {@code node id 32 | issued u63 | count u8 | (fingerprint 8 | tag 32)… | signature 64}.
 * Only a holder of a key can compute its tag, so a member cannot claim a key of which it has only seen the fingerprint.
 */
public final class KeyReport {

    private static final int SIGNATURE_BYTES = 64;

    public static final int MAX_BYTES = Bytes32.LENGTH
            + Long.BYTES
            + 1
            + RealmKeys.MAX_KEYS * (RealmKey.FINGERPRINT_BYTES + Bytes32.LENGTH)
            + SIGNATURE_BYTES;

    private record Claim(String fingerprint, Bytes32 tag) {}

    private final NodeId node;
    private final long issuedAtMillis;
    private final List<Claim> claims;
    private final byte[] signature;

    private KeyReport(NodeId node, long issuedAtMillis, List<Claim> claims, byte[] signature) {
        this.node = node;
        this.issuedAtMillis = issuedAtMillis;
        this.claims = claims;
        this.signature = signature;
    }

    public static KeyReport sign(Signer signer, long issuedAtMillis, RealmKeys keys) {
        NodeId node = signer.nodeId();
        List<Claim> claims = keys.all().stream()
                .map(key -> new Claim(key.fingerprint(), key.holderTag(node)))
                .toList();
        return new KeyReport(
                node,
                issuedAtMillis,
                claims,
                signer.sign(
                        SignatureDomain.KEY_REPORT,
                        signedPart(node, issuedAtMillis, claims).toArray()));
    }

    /** Reads the form only. The caller asks {@link #isGenuine} before it believes the report. */
    public static Decoded<KeyReport> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        NodeId node = new NodeId(in.bytes32());
        long issuedAtMillis = in.u63();
        int count = in.u8();
        if (count == 0 || count > RealmKeys.MAX_KEYS) {
            in.fail("bad-key-count", "a report lists 1 to " + RealmKeys.MAX_KEYS + " keys");
        }
        List<Claim> claims = new ArrayList<>();
        while (claims.size() < count && !in.failed()) {
            claims.add(new Claim(HexFormat.of().formatHex(in.bytes(RealmKey.FINGERPRINT_BYTES)), in.bytes32()));
        }
        byte[] signature = in.bytes(SIGNATURE_BYTES);
        return in.finish(() -> new KeyReport(node, issuedAtMillis, claims, signature));
    }

    public byte[] encode() {
        return signedPart(node, issuedAtMillis, claims).bytes(signature).toArray();
    }

    private static ByteWriter signedPart(NodeId node, long issuedAtMillis, List<Claim> claims) {
        ByteWriter out =
                new ByteWriter().bytes32(node.key()).u63(issuedAtMillis).u8(claims.size());
        claims.forEach(
                it -> out.bytes(HexFormat.of().parseHex(it.fingerprint())).bytes32(it.tag()));
        return out;
    }

    public boolean isGenuine() {
        return Signatures.verify(
                node,
                SignatureDomain.KEY_REPORT,
                signedPart(node, issuedAtMillis, claims).toArray(),
                signature);
    }

    public NodeId node() {
        return node;
    }

    public long issuedAtMillis() {
        return issuedAtMillis;
    }

    /** Returns the listed fingerprints in their order, without those that the reader's own keys show to be false claims. */
    public List<String> fingerprints(RealmKeys own) {
        return claims.stream()
                .filter(claim -> own.all().stream().noneMatch(key -> refutes(key, claim)))
                .map(Claim::fingerprint)
                .distinct()
                .toList();
    }

    private boolean refutes(RealmKey key, Claim claim) {
        return key.fingerprint().equals(claim.fingerprint())
                && !MessageDigest.isEqual(
                        key.holderTag(node).toArray(), claim.tag().toArray());
    }
}
