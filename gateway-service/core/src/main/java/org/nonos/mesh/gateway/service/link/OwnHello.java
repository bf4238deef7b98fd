package org.nonos.mesh.gateway.service.link;

import java.security.SecureRandom;
import java.util.List;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.link.Hello;
import org.nonos.mesh.protocol.wire.Bytes32;

/** What this node says of itself at the start of each connection. */
final class OwnHello {
    private final Realm realm;
    private final SecureRandom random;
    private volatile long bootId;

    private volatile List<String> endpoints = List.of();

    OwnHello(Realm realm, SecureRandom random) {
        this.realm = realm;
        this.random = random;
        this.bootId = random.nextLong();
    }

    /** Peers then take a new link in the place of one that they still hold to be alive, as after a restart. */
    void moved() {
        bootId = random.nextLong();
    }

    void listensAt(List<String> where) {
        endpoints = where;
    }

    List<String> endpoints() {
        return endpoints;
    }

    Bytes32 newShare() {
        byte[] share = new byte[Bytes32.LENGTH];
        random.nextBytes(share);
        return Bytes32.of(share);
    }

    Hello with(long dialSequence, Bytes32 share, Hello.KeyOffer offer) {
        return Hello.of(realm, bootId, dialSequence, share, endpoints, offer);
    }

    boolean sharesRealmWith(Hello other) {
        return other.realmTagHex().equals(realm.tagHex());
    }
}
