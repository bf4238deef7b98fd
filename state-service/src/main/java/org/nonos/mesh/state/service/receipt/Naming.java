package org.nonos.mesh.state.service.receipt;

/** Says whether a receipt may name the node that makes it. */
public enum Naming {
    /** The receipt is anonymous if the node is a member of a ring, and otherwise names it. */
    USUAL,
    NAMED,
    ANONYMOUS
}
