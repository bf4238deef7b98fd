package org.nonos.mesh.state.service.receipt;

/** Signals that a receipt would have had to name this node, which nobody has asked for. */
final class NotAnonymousException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** @param reason is a clause that can follow "because" */
    NotAnonymousException(String reason) {
        super(reason, null, false, false);
    }
}
