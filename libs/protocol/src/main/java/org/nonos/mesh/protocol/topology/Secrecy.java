package org.nonos.mesh.protocol.topology;

import java.util.Arrays;
import java.util.Optional;

/** Says how much a piece of work needs its circuit to hide this node. Routing decides from that whether a short path will do. */
public enum Secrecy {
    /** The work serves or visits a hidden service, or hands over an anonymous receipt. */
    HIDDEN,
    /** The work does not name this node, as an unlisted fetch or the reading of a link does not. */
    ANONYMOUS,
    /** The work is done openly, as a listed follow's lookup, a mirror's upkeep or a call to a public service is. */
    NAMED,
    /** The work is a fetch whose copy this node announces. Such fetches share circuits only with each other. */
    ANNOUNCED;

    /** Routing refuses a circuit with this code if the only path is too short for the work's secrecy. */
    public static final String SHORT_PATH = "short-path";

    /** Returns the secrecy of a fetch, or of a lookup for one. */
    public static Secrecy ofFetch(boolean announced) {
        return announced ? ANNOUNCED : ANONYMOUS;
    }

    /** Reads the name of a constant, which the local API carries. */
    public static Optional<Secrecy> ofName(String name) {
        return Arrays.stream(values()).filter(it -> it.name().equals(name)).findFirst();
    }
}
