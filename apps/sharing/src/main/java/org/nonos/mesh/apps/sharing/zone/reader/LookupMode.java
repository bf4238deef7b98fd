package org.nonos.mesh.apps.sharing.zone.reader;

/** Whether a zone is read once or again and again. */
public enum LookupMode {
    SINGLE,
    /** Lookup, download and wait use vanguards. */
    FOLLOW,
    /** Like {@link #FOLLOW}, and one node's word that nothing has changed is enough. */
    RECHECK,
    /** The lookup works like {@link #FOLLOW}, but uses the circuits of a listed follow, which may take a short path. */
    LISTED
}
