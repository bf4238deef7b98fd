package org.nonos.mesh.apps.sharing.zone.remote;

import org.jspecify.annotations.Nullable;

/** What the local user has said about one transfer. Nothing that comes from a link or a peer makes one. */
public enum DirectChoice {
    /** Without relays. */
    DIRECT,
    /** Over circuits, whatever is remembered. */
    CIRCUITS,
    /** Without relays only to the mirrors for which that is remembered. */
    REMEMBERED;

    public static DirectChoice of(@Nullable Boolean direct) {
        if (direct == null) {
            return REMEMBERED;
        }
        return direct ? DIRECT : CIRCUITS;
    }
}
