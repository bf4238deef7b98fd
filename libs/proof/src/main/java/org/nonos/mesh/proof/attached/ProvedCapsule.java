package org.nonos.mesh.proof.attached;

import java.util.Arrays;
import java.util.Optional;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * The gossip item {@code manifest length u16 | manifest | receipt}. It holds all that its verification needs, so every node comes to the
 * same verdict.
 */
public record ProvedCapsule(Manifest manifest, ProvedReceipt receipt) {

    /** The manifest's length and version come before its publisher. */
    private static final int PUBLISHER_OFFSET = 3;

    /** Checks the form and the manifest's signature. {@link ProvedReceipt#verify} checks the rest. */
    public static Decoded<ProvedCapsule> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        byte[] manifest = in.var(Manifest.MAX_BYTES);
        byte[] receipt = in.bytes(in.remaining());
        return in.finish(() -> manifest)
                .then(Manifest::decode)
                .then(signed ->
                        ProvedReceipt.decode(receipt).then(proof -> Decoded.ok(new ProvedCapsule(signed, proof))));
    }

    /** Reads the publisher without verifying anything. If the item is valid, this is its publisher. */
    public static Optional<NodeId> claimedPublisher(byte[] bytes) {
        int end = PUBLISHER_OFFSET + Bytes32.LENGTH;
        return bytes.length < end
                ? Optional.empty()
                : Optional.of(NodeId.of(Arrays.copyOfRange(bytes, PUBLISHER_OFFSET, end)));
    }

    public byte[] encode() {
        return new ByteWriter().var(manifest.encode()).bytes(receipt.encode()).toArray();
    }
}
