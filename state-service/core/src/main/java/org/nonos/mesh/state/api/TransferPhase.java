package org.nonos.mesh.state.api;

/** Whether a running fetch moves content, or what it waits for. */
public enum TransferPhase {
    /** It has a transfer slot, or has ended. */
    ACTIVE(""),
    WAITING_FOR_SLOT("slot"),
    WAITING_FOR_HOLDER("holder"),
    WAITING_FOR_ROOM("room"),
    /** Routing has only a path that is too short for this fetch. */
    WAITING_FOR_PATH("path");

    private final String waitingFor;

    TransferPhase(String waitingFor) {
        this.waitingFor = waitingFor;
    }

    /** As the admin API says it; empty for a fetch that does not wait. */
    public String waitingFor() {
        return waitingFor;
    }
}
