package org.nonos.mesh.state.message;

import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.identity.Signatures;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * A node's signed statement that it is fetching a capsule and serves the parts that it has. Holders pass these offers on
 * as referrals, so nobody can direct a crowd at a node that has not agreed. An offer has a signature domain of its own,
 * and therefore cannot be gossiped as a holder record.
 *
 * <p>The wire form has {@value #BYTES} bytes: {@code member 32 | capsule id 32 | expires u63 | signature 64}.
 */
public final class SwarmOffer {

    public static final int BYTES = 32 + 32 + 8 + Signatures.SIGNATURE_BYTES;

    /** An offer is renewed every minute, so the rest of this time allows for clocks that differ. */
    public static final long LIFETIME_MILLIS = 240_000;

    private final NodeId member;
    private final Bytes32 capsuleId;
    private final long expiresAtMillis;
    private final byte[] signature;

    private SwarmOffer(NodeId member, Bytes32 capsuleId, long expiresAtMillis, byte[] signature) {
        this.member = member;
        this.capsuleId = capsuleId;
        this.expiresAtMillis = expiresAtMillis;
        this.signature = signature;
    }

    /** Signs an offer that expires at the given time of day. */
    public static SwarmOffer sign(Bytes32 capsuleId, long expiresAtMillis, Signer signer) {
        NodeId self = signer.nodeId();
        byte[] signed = signedPart(self, capsuleId, expiresAtMillis).toArray();
        return new SwarmOffer(self, capsuleId, expiresAtMillis, signer.sign(SignatureDomain.SWARM_OFFER, signed));
    }

    /** Reads bytes of unknown origin and verifies the signature. The caller checks the capsule and the expiry. */
    public static Decoded<SwarmOffer> decode(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes);
        SwarmOffer read = new SwarmOffer(
                new NodeId(reader.bytes32()), reader.bytes32(), reader.u63(), reader.bytes(Signatures.SIGNATURE_BYTES));
        return reader.finish(() -> read).then(SwarmOffer::verified);
    }

    private Decoded<SwarmOffer> verified() {
        byte[] signed = signedPart(member, capsuleId, expiresAtMillis).toArray();
        return Signatures.verify(member, SignatureDomain.SWARM_OFFER, signed, signature)
                ? Decoded.ok(this)
                : Decoded.refused("bad-signature", "the swarm offer is not signed by the node that it names");
    }

    private static ByteWriter signedPart(NodeId member, Bytes32 capsuleId, long expiresAtMillis) {
        return new ByteWriter(BYTES).bytes32(member.key()).bytes32(capsuleId).u63(expiresAtMillis);
    }

    public byte[] encode() {
        return signedPart(member, capsuleId, expiresAtMillis).bytes(signature).toArray();
    }

    /** Returns whether the offer has not expired, and does not reach further ahead than an honest offer can. */
    public boolean isValidAt(long wallMillis) {
        return wallMillis < expiresAtMillis && expiresAtMillis - wallMillis <= 2 * LIFETIME_MILLIS;
    }

    public NodeId member() {
        return member;
    }

    public Bytes32 capsuleId() {
        return capsuleId;
    }

    public long expiresAtMillis() {
        return expiresAtMillis;
    }
}
