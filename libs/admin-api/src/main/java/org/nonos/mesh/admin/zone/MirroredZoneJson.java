package org.nonos.mesh.admin.zone;

import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.JsonEnums;

/**
 * A zone that this node stores for others.
 *
 * @param state {@code complete}, or {@code fetching} while a version is incomplete
 * @param bytes counted against the quota
 * @param copies that count after the last audit, this one included
 * @param failure why the last attempt to fetch it failed
 */
public record MirroredZoneJson(
        String zoneId,
        String grantId,
        String version,
        String state,
        long expiresAtMillis,
        long bytes,
        long missingBytes,
        int copies,
        @Nullable String failure) {

    /** The values of {@code state}; {@code UNKNOWN} stands for any other. */
    public enum State {
        FETCHING,
        COMPLETE,
        UNKNOWN
    }

    public State knownState() {
        return JsonEnums.parse(state, State.UNKNOWN);
    }
}
