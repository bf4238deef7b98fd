package org.nonos.mesh.gateway.member;

import java.util.Locale;

/** Says whether a member is there. The order is that in which an operator wants to read them. */
public enum Presence {
    /** Its link has broken, or has not come back after this node's start. */
    MISSING,
    /** It has said that it stops. */
    STOPPED,
    BANNED,
    /** This node has no link with it, and has seen no fault. A node of a large mesh links to only a few members. */
    UNLINKED,
    LINKED,
    /** The operator no longer expects it, or it has said that it is scaled away. */
    RETIRED;

    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
