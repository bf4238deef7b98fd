package org.nonos.mesh.routing;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.nonos.mesh.onion.handshake.OnionKeyCertificate;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.OnionKemKey;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.PostQuantumSigner;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.routing.topology.RelayPins;

/** Can sign with the Ed25519 key of every node of a {@link MiniMesh}, as a quantum computer could, but has no node's seed. */
final class Forger {

    private final MiniMesh mesh;
    private final IdentityKey ownSeed = MiniMesh.key(99);
    private final PostQuantumSigner postQuantum = new PostQuantumSigner(ownSeed, new Random(99));

    Forger(MiniMesh mesh) {
        this.mesh = mesh;
    }

    private record Ed25519Key(int node) implements Signer {
        @Override
        public NodeId nodeId() {
            return MiniMesh.id(node);
        }

        @Override
        public byte[] sign(SignatureDomain domain, byte[] message) {
            return MiniMesh.key(node).sign(domain, message);
        }
    }

    OnionKeys onionKeys(int node) {
        return OnionKeys.of(MiniMesh.id(node), ownSeed.deriveSecret("forged/" + node));
    }

    /** Answers in the node's place from now on, gives node 0 a forged record, and has every DIAL answered with one. */
    void poseAs(int node) {
        OnionKeys keys = onionKeys(node);
        mesh.give(node, new RoutingInput.OnionKeysReady(keys));
        mesh.give(0, new RoutingInput.RecordSeen(MiniMesh.id(node), keys.publicKey(), List.of()));
        mesh.dialledRecords.put(MiniMesh.id(node), record(node, keys.publicKey()));
    }

    byte[] record(int node, byte[] onionKey) {
        Bytes32 point = Bytes32.of(Arrays.copyOf(onionKey, OnionKeys.POINT_BYTES));
        return NodeRecord.sign(
                        new NodeFacts(MiniMesh.id(node), 1, 1, List.of(), 0, 0, point, null, null),
                        new Stamp(1_000, mesh.nowMillis(), 3_600),
                        null,
                        new OnionKemKey(Arrays.copyOfRange(onionKey, OnionKeys.POINT_BYTES, onionKey.length)),
                        new Ed25519Key(node))
                .encode();
    }

    /** Makes the node spread a certificate of the forged onion keys, which is newer than the true one and has the forger's ML-DSA key. */
    void certifyAs(int node) {
        byte[] onionKey = onionKeys(node).publicKey();
        long period = RelayPins.periodOf(MiniMesh.id(node), mesh.nowMillis()) + 1;
        mesh.give(
                node,
                new RoutingInput.OwnCertificate(
                        OnionKeyCertificate.sign(new Ed25519Key(node), postQuantum, period, _ -> onionKey)
                                .encode()));
    }
}
