package org.nonos.mesh.gateway.service.forwarding;

import org.nonos.mesh.onion.cell.EndReason;

/** Routing has only a path that is too short for this work. The message says so, and names the option that would go on. */
public final class PathTooShort extends StreamFailure {

    private static final long serialVersionUID = 1L;

    PathTooShort(String explanation) {
        super(EndReason.FAILED, explanation);
    }
}
