package org.nonos.mesh.state.api;

import java.util.Locale;

/** Says why a fetch has failed, as far as callers react differently. It is not stored, so it is OTHER after a restart. */
public enum FailureCause {
    /** The fetch has not failed, or only its sentence says why. */
    OTHER,
    /** The disk or the quota has no room for the capsule. */
    ROOM,
    /** The fetch of a follow was postponed, because it needs more than is left of the monthly traffic limit. */
    TRAFFIC,
    /** The operator has cancelled the fetch, or no follow needs the capsule any more. */
    CANCELLED;

    /** Returns the code that events and the REST API show. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}
