package org.nonos.mesh.gateway.member;

import java.util.Locale;

/** Says why a node is on the list of members. */
public enum Ground {
    CLOSED_MESH,
    NAMED,
    /** This node has accepted its invitation. */
    INVITATION,
    /** It has accepted an invitation of this node. */
    INVITED,
    BAN;

    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
