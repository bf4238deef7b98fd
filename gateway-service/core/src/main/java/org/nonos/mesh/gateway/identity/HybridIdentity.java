package org.nonos.mesh.gateway.identity;

import java.util.Optional;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.PostQuantumSigner;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * This node's two signing keys, and the post-quantum keys that it expects of others.
 *
 * @param pinnable is false for a guest, whose key its peers need not remember
 */
public record HybridIdentity(Signer classical, PostQuantumSigner postQuantum, PinTable pins, boolean pinnable) {
    /** The key hash that a node's signatures must match, this node's included. */
    public Optional<Bytes32> expectedKey(NodeId node) {
        return node.equals(classical.nodeId())
                ? Optional.of(postQuantum.publicKey().hash())
                : pins.hashOf(node);
    }

    /** One of this node's invitations, signed again with the hash of its post-quantum key. */
    public String withKeyHash(String uri) {
        return Invitation.parse(uri)
                .asOptional()
                .filter(_ -> pinnable)
                .map(it -> it.withKeyHash(postQuantum.publicKey().hash()).uri(classical))
                .orElse(uri);
    }
}
