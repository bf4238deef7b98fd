package org.nonos.mesh.gateway.realm;

import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.realm.BeaconSeal;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** Holds the node's current realm keys for links and beacons. A gate that is closed never opens. It is safe for all threads. */
public final class RealmGate {

    /** This outlasts the longest pause between two dials or beacons. */
    static final long MISMATCH_MILLIS = 15 * 60_000;

    private record Mismatch(LinkEnd reason, long atMillis) {}

    private final Realm realm;
    private final BeaconSeal seal;
    private final RandomGenerator random;
    private final LongSupplier steadyMillis;
    private volatile RealmKeys keys;
    private volatile Optional<Mismatch> mismatch = Optional.empty();

    /** @param random must be secure, and safe for all threads */
    public RealmGate(Realm realm, RealmKeys keys, RandomGenerator random, LongSupplier steadyMillis) {
        this.realm = realm;
        this.seal = new BeaconSeal(realm);
        this.keys = keys;
        this.random = random;
        this.steadyMillis = steadyMillis;
    }

    public Realm realm() {
        return realm;
    }

    public RealmKeys keys() {
        return keys;
    }

    public boolean isClosed() {
        return !keys.isEmpty();
    }

    /** @throws IllegalArgumentException if that would open or close a running node */
    public void replace(RealmKeys next) {
        if (next.isEmpty() || !isClosed()) {
            throw new IllegalArgumentException("a running node can neither open nor close its mesh");
        }
        keys = next;
        mismatch = Optional.empty();
    }

    /** @param session names the TLS session, as it does for the post-quantum proof */
    public KeyHandshake handshake(NodeId self, NodeId peer, Bytes32 session) {
        return new KeyHandshake(self, peer, session, random);
    }

    /** Returns one datagram for each key, so that members hear each other whichever key they share. */
    public List<byte[]> datagramsOf(byte[] beacon) {
        return isClosed()
                ? keys.all().stream().map(key -> seal.seal(key, beacon, random)).toList()
                : List.of(beacon);
    }

    /** Returns the beacon that discovery may see. */
    public Decoded<byte[]> admit(byte[] datagram) {
        boolean sealed = seal.isSealed(datagram);
        Decoded<byte[]> beacon = isClosed() || sealed ? seal.open(keys, datagram) : Decoded.ok(datagram);
        if (sealed && !beacon.isOk()) {
            note(isClosed() ? LinkEnd.REALM_KEYS_DIFFER : LinkEnd.REALM_KEY_NEEDED);
        }
        return beacon;
    }

    /** Remembers the reason if it is about realm keys. */
    public void note(LinkEnd reason) {
        if (reason.isAboutRealmKey()) {
            mismatch = Optional.of(new Mismatch(reason, steadyMillis.getAsLong()));
        }
    }

    /** Returns why a key has lately kept this node from another. A stranger can cause that, so it serves only as a hint. */
    public Optional<LinkEnd> recentMismatch() {
        return mismatch.filter(it -> steadyMillis.getAsLong() - it.atMillis() < MISMATCH_MILLIS)
                .map(Mismatch::reason);
    }
}
