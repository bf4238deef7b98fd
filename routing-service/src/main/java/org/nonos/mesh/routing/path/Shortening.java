package org.nonos.mesh.routing.path;

/** The operator's choice of the work that may take a short path, which {@link ShortPathRule} applies. */
public enum Shortening {
    /** The kind of work and of mesh decide. This is the default. */
    BY_RULE,
    /** All work takes the longest path that exists. */
    ALWAYS,
    /** Work fails instead of taking a short path. */
    NEVER
}
