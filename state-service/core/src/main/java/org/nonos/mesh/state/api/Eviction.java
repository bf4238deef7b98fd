package org.nonos.mesh.state.api;

/** What came of a request to make room. */
public enum Eviction {
    /** Enough was deleted. */
    DONE,
    /** Nothing was deleted; enough can be once it is no longer fetched, read, served or run. */
    LATER,
    /** Nothing was deleted, and waiting does not help. */
    IMPOSSIBLE
}
