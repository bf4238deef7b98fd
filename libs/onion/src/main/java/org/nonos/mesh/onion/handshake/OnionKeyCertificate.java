package org.nonos.mesh.onion.handshake;

import java.util.Arrays;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.PostQuantumKey;
import org.nonos.mesh.protocol.identity.PostQuantumSigner;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.identity.Signatures;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.SharedValues;

/**
 * A relay's ML-DSA signature of its onion keys: {@code version u8 (1) | node id 32 | certified keys 292 | ML-DSA key 1,952 | ML-DSA
 * signature 3,309 | Ed25519 signature 64}. Both signatures cover everything before the ML-DSA key. The Ed25519 signature ties that key
 * to the node id for whoever has not pinned it yet. An instance has been verified, or was signed here.
 */
public final class OnionKeyCertificate {

    private static final int SIGNED_BYTES = 1 + Bytes32.LENGTH + CertifiedKeys.BYTES;
    public static final int BYTES =
            SIGNED_BYTES + PostQuantumKey.BYTES + PostQuantumKey.SIGNATURE_BYTES + Signatures.SIGNATURE_BYTES;
    private static final int VERSION = 1;
    private static final SignatureDomain DOMAIN = SignatureDomain.ONION_KEY_CERTIFICATE;

    private final NodeId node;
    private final CertifiedKeys keys;
    private final byte[] encoded;

    private OnionKeyCertificate(NodeId node, CertifiedKeys keys, byte[] encoded) {
        this.node = node;
        this.keys = keys;
        this.encoded = encoded;
    }

    /** Certifies the onion keys that follow from the identity's seed. */
    public static OnionKeyCertificate issue(IdentityKey identity, PostQuantumSigner postQuantum, long period) {
        return sign(
                identity,
                postQuantum,
                period,
                number -> OnionKeys.of(identity.nodeId(), identity.deriveSecret(OnionKeyPeriod.secretLabel(number)))
                        .publicKey());
    }

    /** @param onionKeyOf returns the public onion key of a period */
    public static OnionKeyCertificate sign(
            Signer classical, PostQuantumSigner postQuantum, long period, LongFunction<byte[]> onionKeyOf) {
        List<Bytes32> digests = LongStream.range(period - 1, period - 1 + CertifiedKeys.PERIODS)
                .mapToObj(onionKeyOf)
                .map(CertifiedKeys::digestOf)
                .toList();
        CertifiedKeys keys = CertifiedKeys.of(period, postQuantum.publicKey().hash(), digests);
        byte[] signed = new ByteWriter(SIGNED_BYTES)
                .u8(VERSION)
                .bytes32(classical.nodeId().key())
                .bytes(keys.toArray())
                .toArray();
        byte[] encoded = new ByteWriter(BYTES)
                .bytes(signed)
                .bytes(postQuantum.publicKey().toArray())
                .bytes(postQuantum.sign(DOMAIN, signed))
                .bytes(classical.sign(DOMAIN, signed))
                .toArray();
        return new OnionKeyCertificate(classical.nodeId(), keys, encoded);
    }

    /** Reads a certificate and verifies both signatures. The caller judges its period, and compares its key with the pinned one. */
    public static Decoded<OnionKeyCertificate> decode(byte[] bytes) {
        return SharedValues.of(bytes, OnionKeyCertificate::verify);
    }

    private static Decoded<OnionKeyCertificate> verify(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        if (in.u8() != VERSION) {
            in.fail("certificate-version", "this node knows version " + VERSION);
        }
        NodeId node = new NodeId(in.bytes32());
        CertifiedKeys keys = new CertifiedKeys(in.bytes(CertifiedKeys.BYTES));
        PostQuantumKey key = new PostQuantumKey(in.bytes(PostQuantumKey.BYTES));
        byte[] postQuantum = in.bytes(PostQuantumKey.SIGNATURE_BYTES);
        byte[] classical = in.bytes(Signatures.SIGNATURE_BYTES);
        return in.finish(() -> Arrays.copyOf(bytes, SIGNED_BYTES))
                .then(signed -> key.hash().equals(keys.keyHash())
                                && Signatures.verify(node, DOMAIN, signed, classical)
                                && key.verify(DOMAIN, signed, postQuantum)
                        ? Decoded.ok(new OnionKeyCertificate(node, keys, bytes.clone()))
                        : Decoded.refused("bad-signature", "the node did not sign this certificate with both keys"));
    }

    public NodeId node() {
        return node;
    }

    public CertifiedKeys keys() {
        return keys;
    }

    public byte[] encode() {
        return encoded.clone();
    }
}
