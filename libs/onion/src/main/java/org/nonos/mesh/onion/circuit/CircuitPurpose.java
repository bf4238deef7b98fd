package org.nonos.mesh.onion.circuit;

import java.util.Arrays;
import java.util.Optional;
import org.nonos.mesh.protocol.topology.Secrecy;

/**
 * What a circuit is for, as its user tells routing. All but {@link #GENERAL} serve hidden services and zones: such a circuit is built for
 * one user, never ahead, and may end at its own origin.
 */
public enum CircuitPurpose {
    GENERAL(""),
    /** From a client to the rendezvous point that it has drawn. */
    CLIENT_RENDEZVOUS("client-rendezvous"),
    /** From a service to the rendezvous point that a client has named. */
    SERVICE_RENDEZVOUS("service-rendezvous"),
    /** From a client to an introduction point that a service has named. */
    CLIENT_INTRODUCTION("client-introduction"),
    /** From a service to an introduction point that it has drawn. */
    SERVICE_INTRODUCTION("service-introduction"),
    /** From either to a descriptor directory. */
    DIRECTORY("directory"),
    /** To a mirror of a zone. */
    MIRROR("mirror"),
    /** Has one hop to a mirror or to a capsule's source, which sees the origin. Only the origin's user can choose it. */
    DIRECT("direct");

    private final String code;

    CircuitPurpose(String code) {
        this.code = code;
    }

    /** As the local API carries it. */
    public String code() {
        return code;
    }

    public static Optional<CircuitPurpose> ofCode(String code) {
        return Arrays.stream(values())
                .filter(purpose -> purpose.code.equals(code))
                .findFirst();
    }

    /** Returns the secrecy of work that states none. A directory is taken for that of a hidden service. */
    public Secrecy usualSecrecy() {
        return switch (this) {
            case CLIENT_RENDEZVOUS, SERVICE_RENDEZVOUS, CLIENT_INTRODUCTION, SERVICE_INTRODUCTION, DIRECTORY ->
                Secrecy.HIDDEN;
            case GENERAL, MIRROR, DIRECT -> Secrecy.ANONYMOUS;
        };
    }

    /** Whether others choose the destination, and would recognise the origin by the nodes that it refuses. */
    public boolean acceptsDistrusted() {
        return this == SERVICE_RENDEZVOUS || this == CLIENT_INTRODUCTION || this == DIRECTORY || this == MIRROR;
    }

    /** Whether a banned node is treated like any distrusted one. A visitor could otherwise recognise a hidden service by its bans. */
    public boolean acceptsBanned() {
        return acceptsDistrusted() && this != MIRROR;
    }
}
