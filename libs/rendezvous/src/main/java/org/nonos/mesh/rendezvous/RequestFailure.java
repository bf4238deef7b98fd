package org.nonos.mesh.rendezvous;

import org.nonos.mesh.onion.cell.EndReason;

/**
 * Why a request, or a whole attempt to connect, came to nothing.
 *
 * @param sentence for the operator
 */
public record RequestFailure(EndReason reason, String sentence) implements ConnectResult {

    static final RequestFailure TIMEOUT = new RequestFailure(EndReason.TIMEOUT, "no answer arrived in time");

    static RequestFailure of(String sentence) {
        return new RequestFailure(EndReason.FAILED, sentence);
    }
}
