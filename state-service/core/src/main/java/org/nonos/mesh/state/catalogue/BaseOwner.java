package org.nonos.mesh.state.catalogue;

/** Says who owns a copy apart from the follows and labels that claim it. */
public enum BaseOwner {
    OPERATOR,
    CACHE,
    /** The copy was fetched only for a follow, and is deleted when its last claim ends. */
    NOBODY
}
