package org.nonos.mesh.gateway.service.forwarding;

import org.nonos.mesh.onion.cell.EndReason;

/** The destination is this node, and routing has no path for that. A circuit that merely failed is never reported so. */
public final class NoPathToSelf extends StreamFailure {

    private static final long serialVersionUID = 1L;

    NoPathToSelf(String sentence) {
        super(EndReason.FAILED, sentence);
    }
}
