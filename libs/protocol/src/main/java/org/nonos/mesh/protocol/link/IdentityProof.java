package org.nonos.mesh.protocol.link;

import java.util.Optional;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.PostQuantumKey;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * The second frame of a link: {@code pinnable u8 | signature 3309 | key 1952, unless the receiver has it}.
 *
 * @param pinnable is false for a guest, whose key the receiver need not remember
 * @param signature ML-DSA-65 over {@link #signedPart}
 */
public record IdentityProof(boolean pinnable, byte[] signature, Optional<PostQuantumKey> key) {
    /**
     * The proof covers the TLS session and not the certificate, whose P-256 key a quantum computer would find too.
     *
     * @param session a hash of a secret that only the two ends of this connection have
     */
    public static byte[] signedPart(NodeId sender, NodeId receiver, Bytes32 session, boolean pinnable) {
        return new ByteWriter()
                .bytes32(sender.key())
                .bytes32(receiver.key())
                .bytes32(session)
                .u8(pinnable ? 1 : 0)
                .toArray();
    }

    /** The frame's payload. */
    public byte[] encode() {
        ByteWriter out = new ByteWriter().u8(pinnable ? 1 : 0).bytes(signature);
        key.ifPresent(it -> out.bytes(it.toArray()));
        return out.toArray();
    }

    /** Checks the form alone. */
    public static Decoded<IdentityProof> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        IdentityProof proof = new IdentityProof(
                in.flag(),
                in.bytes(PostQuantumKey.SIGNATURE_BYTES),
                in.remaining() == 0
                        ? Optional.empty()
                        : Optional.of(new PostQuantumKey(in.bytes(PostQuantumKey.BYTES))));
        return in.finish(() -> proof);
    }
}
