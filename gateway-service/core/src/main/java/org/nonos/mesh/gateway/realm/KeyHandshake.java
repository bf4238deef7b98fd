package org.nonos.mesh.gateway.realm;

import java.security.MessageDigest;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.realm.RealmKey;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Proves realm keys on one connection. Each end proves all of its keys, and keeps the other's latest proofs, also those that it cannot
 * check yet. So a connection moves to a new key without a round trip, whichever end gets that key first. One thread uses it at a time.
 */
public final class KeyHandshake {

    /** Random bytes fill the unused slots, so that a stranger cannot see a change of key under way. */
    static final int MESSAGE_BYTES = RealmKeys.MAX_KEYS * Bytes32.LENGTH;

    private final NodeId self;
    private final NodeId peer;
    private final Bytes32 session;
    private final RandomGenerator random;
    private RealmKeys keys = RealmKeys.NONE;
    private Map<String, byte[]> expected = Map.of();
    private byte[] theirs = new byte[0];

    KeyHandshake(NodeId self, NodeId peer, Bytes32 session, RandomGenerator random) {
        this.self = self;
        this.peer = peer;
        this.session = session;
        this.random = random;
    }

    /** Takes this node's current keys. If they have changed, it returns the proofs that the peer must get. */
    public Optional<byte[]> use(RealmKeys current) {
        if (current.equals(keys)) {
            return Optional.empty();
        }
        keys = current;
        expected = new LinkedHashMap<>();
        ByteWriter proofs = new ByteWriter();
        for (RealmKey key : current.all()) {
            proofs.bytes(key.linkProof(self, peer, session));
            expected.put(key.fingerprint(), key.linkProof(peer, self, session));
        }
        byte[] padding = new byte[MESSAGE_BYTES - proofs.size()];
        random.nextBytes(padding);
        return Optional.of(proofs.bytes(padding).toArray());
    }

    /** Replaces the peer's proofs. A message of another length proves nothing. */
    public void received(byte[] proofs) {
        theirs = proofs.length == MESSAGE_BYTES ? proofs.clone() : new byte[0];
    }

    /** Returns the fingerprints of this node's keys that the peer has proved. */
    public List<String> shared() {
        return expected.entrySet().stream()
                .filter(it -> wasSent(it.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns why the connection must end, unless the two ends share a key. */
    public Optional<LinkEnd> refusal() {
        if (!shared().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(theirs.length == 0 ? LinkEnd.REALM_KEY_ABSENT : LinkEnd.REALM_KEYS_DIFFER);
    }

    private boolean wasSent(byte[] proof) {
        boolean found = false;
        for (int at = 0; at < theirs.length; at += proof.length) {
            found |= MessageDigest.isEqual(proof, Arrays.copyOfRange(theirs, at, at + proof.length));
        }
        return found;
    }
}
