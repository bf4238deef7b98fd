package org.nonos.mesh.apps.sharing.zone.reader;

/** Whether a zone is read once or again and again. */
public enum LookupMode {
    SINGLE,
    /** Lookup, download and wait use vanguards. */
    FOLLOW,
    /** Like {@link #FOLLOW}, and one node's word that nothing has changed is enough. */
    RECHECK,
    /** Like {@link #FOLLOW}, over the circuits of a follow that names its node, which may be short. */
    LISTED
}
