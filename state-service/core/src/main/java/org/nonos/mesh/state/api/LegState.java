package org.nonos.mesh.state.api;

/** How a leg of a fetch stands. */
public enum LegState {
    OPENING,
    OPEN,
    /** Its circuit is near its end: it finishes what it was asked for. */
    DRAINING,
    /** Ended by this node, its work being done. */
    CLOSED,
    /** Ended without being asked to, or silent. */
    LOST,
    /** Brought something false. */
    LIED
}
