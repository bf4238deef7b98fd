package org.nonos.mesh.apps.sharing.zone.remote;

/** The way that a transfer's chunks take, and what limits its speed there. */
public enum Route {
    NONE("No other node has been asked for these files."),
    DIRECT("No relay is involved, so this machine, the mirror or the line between them sets the speed."),
    RELAYED(
            "The files cross other people's nodes, which keeps your address from the mirror, and their upload rates limit the speed."
                    + " With --direct they stay encrypted and skip those relays, but the mirror sees your node, its IP address and which zone you transfer."),
    FALLBACK(
            "The mirror could not be reached directly, so the files cross other people's nodes, whose upload rates limit the speed."
                    + " Ask its operator whether its port is open."),
    OWNER(
            "The files come from their owner's machine through relays that hide both of you, and the slowest upload rate sets the speed."
                    + " Only a mirror can be read with --direct.");

    private final String explanation;

    Route(String explanation) {
        this.explanation = explanation;
    }

    /** Whether further circuits can add to the speed. */
    boolean hasRelays() {
        return this != NONE && this != DIRECT;
    }

    /** For the user. */
    public String explanation() {
        return explanation;
    }
}
