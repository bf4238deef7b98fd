package org.nonos.mesh.protocol.capsule;

import java.util.Arrays;
import java.util.List;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.identity.Signatures;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.protocol.wire.SharedValues;

/**
 * A capsule's description with its publisher's signature over it (domain {@code manifest}). Wire form: the signed part,
 * then 64 bytes of signature. Layout: {@code docs/spec/capsules.md}.
 *
 * <p>There is no manifest object whose signature this node has not verified, either now or before it stored the manifest.
 */
public final class Manifest {

    /** The longest encoding: every field at its limit. */
    public static final int MAX_BYTES = 1
            + 32
            + 8
            + 8
            + 4
            + 2
            + 32
            + 1
            + CapsuleDescription.MAX_REQUIRED_PROOFS
            + 2
            + CapsuleDescription.MAX_NAME_BYTES
            + 2
            + CapsuleDescription.MAX_VERSION_BYTES
            + Signatures.SIGNATURE_BYTES;

    private final CapsuleDescription description;
    private final Bytes32 capsuleId;
    private final byte[] encoded;

    private Manifest(CapsuleDescription description, Bytes32 capsuleId, byte[] encoded) {
        this.description = description;
        this.capsuleId = capsuleId;
        this.encoded = encoded;
    }

    /**
     * Signs a description; its publisher must be the signer's node.
     *
     * @throws Signer.SigningUnavailableException when the key's keeper does not answer
     */
    public static Manifest sign(CapsuleDescription description, Signer signer) {
        if (!signer.nodeId().equals(description.publisher())) {
            throw new IllegalArgumentException("the publisher is not the one who signs");
        }
        byte[] signedPart = description.signedPart();
        byte[] signature = signer.sign(SignatureDomain.MANIFEST, signedPart);
        return new Manifest(description, description.capsuleId(), join(signedPart, signature));
    }

    /** From bytes of unknown origin: bounded, canonical, signature verified. */
    public static Decoded<Manifest> decode(byte[] bytes) {
        return SharedValues.of(bytes, it -> reread(it).then(Manifest::verified));
    }

    /** Reads a manifest that this node verified before it stored it with a checksum. The signature is not verified again. */
    public static Decoded<Manifest> reread(byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            return Decoded.refused("manifest-too-long", bytes.length + " bytes, at most " + MAX_BYTES);
        }
        ByteReader reader = new ByteReader(bytes);
        var description = CapsuleDescription.read(reader);
        reader.bytes(Signatures.SIGNATURE_BYTES);
        return reader.finish(description::orElseThrow)
                .then(read -> Decoded.ok(new Manifest(read, read.capsuleId(), bytes.clone())));
    }

    private Decoded<Manifest> verified() {
        int signedBytes = encoded.length - Signatures.SIGNATURE_BYTES;
        byte[] signature = Arrays.copyOfRange(encoded, signedBytes, encoded.length);
        return Signatures.verify(
                        description.publisher(),
                        SignatureDomain.MANIFEST,
                        Arrays.copyOf(encoded, signedBytes),
                        signature)
                ? Decoded.ok(this)
                : Decoded.refused("bad-signature", "the manifest is not signed by its publisher");
    }

    /** What stands for a capsule in a deny list. Nothing can be fetched with it. */
    public static Bytes32 denyHash(Bytes32 capsuleId) {
        return Hashes.domain("capsule-deny", capsuleId.toArray());
    }

    public CapsuleDescription description() {
        return description;
    }

    /** Whether these are the shard hashes of each of its generations. */
    public boolean describes(List<List<Bytes32>> generations) {
        return generations.size() == description.layout().generations()
                && new ShardTree(generations.stream().map(ShardTree::leaf).toList())
                        .root()
                        .equals(description.shardRoot());
    }

    public boolean isPrivate() {
        return description.isPrivate();
    }

    public Bytes32 capsuleId() {
        return capsuleId;
    }

    public byte[] encode() {
        return encoded.clone();
    }

    private static byte[] join(byte[] signedPart, byte[] signature) {
        byte[] all = Arrays.copyOf(signedPart, signedPart.length + signature.length);
        System.arraycopy(signature, 0, all, signedPart.length, signature.length);
        return all;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Manifest that && Arrays.equals(encoded, that.encoded);
    }

    @Override
    public int hashCode() {
        return capsuleId.hashCode();
    }

    @Override
    public String toString() {
        return "Manifest[" + capsuleId + "]";
    }
}
