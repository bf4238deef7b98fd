package org.nonos.mesh.routing.path;

/** What a circuit carries. It keeps the kind of its first user, because its far end links all that comes over it. */
public enum Traffic {
    /** This includes reconciliations, and a peer can tell who reconciles with it. */
    SINGLE,
    /** Unlisted fetches, ranges and visits never name this node. */
    LEG,
    /** The node announces its copy after a public fetch, so the holder may work out who fetched. */
    ANNOUNCED_LEG
}
