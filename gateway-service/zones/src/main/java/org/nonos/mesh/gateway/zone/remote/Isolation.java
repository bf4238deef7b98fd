package org.nonos.mesh.gateway.zone.remote;

import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Streams of different isolation never share a circuit.
 *
 * @param leg further legs of one scope take other relays where they can
 */
public record Isolation(String scope, int leg) {
    /** For what a mirror or directory does anyway under its own name. */
    public static final Isolation PUBLIC = new Isolation("public", 0);

    /** For one role's work on one zone, or with one ticket. */
    public static Isolation of(String role, Bytes32 subject) {
        return new Isolation(role + "/" + subject.hex(), 0);
    }

    Isolation withLeg(int number) {
        return new Isolation(scope, number);
    }

    @Override
    public String toString() {
        return "Isolation[]";
    }
}
