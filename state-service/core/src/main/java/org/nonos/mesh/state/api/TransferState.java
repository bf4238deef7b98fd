package org.nonos.mesh.state.api;

/** How a transfer stands. */
public enum TransferState {
    RUNNING,
    DONE,
    FAILED
}
