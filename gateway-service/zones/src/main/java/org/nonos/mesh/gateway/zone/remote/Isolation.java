package org.nonos.mesh.gateway.zone.remote;

import java.util.Set;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Streams of different isolation never share a circuit.
 *
 * @param leg further legs of one scope take other relays where they can
 * @param direct the mirrors with which chunks are exchanged without relays, by the user's choice
 */
public record Isolation(String scope, int leg, Set<NodeId> direct) {
    /** For what a mirror or directory does anyway under its own name. */
    public static final Isolation PUBLIC = new Isolation("public", 0, Set.of());

    /** For one role's work on one zone, or with one ticket. */
    public static Isolation of(String role, Bytes32 subject) {
        return new Isolation(role + "/" + subject.hex(), 0, Set.of());
    }

    public Isolation withLeg(int number) {
        return new Isolation(scope, number, direct);
    }

    public Isolation directTo(Set<NodeId> mirrors) {
        return new Isolation(scope, leg, Set.copyOf(mirrors));
    }

    @Override
    public String toString() {
        return "Isolation[]";
    }
}
