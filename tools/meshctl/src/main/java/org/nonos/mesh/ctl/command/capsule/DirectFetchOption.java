package org.nonos.mesh.ctl.command.capsule;

import picocli.CommandLine.Option;

/** Holds the operator's choice to fetch capsules without relays. */
public final class DirectFetchOption {
    @Option(
            names = "--direct",
            description =
                    "Fetch capsules without relays where the nodes can connect. This is faster and still encrypted, but each source"
                            + " sees this node's id, its IP address and what it fetches. A hidden site cannot use it.")
    boolean chosen;

    public boolean isGiven() {
        return chosen;
    }

    /** Says what the choice reveals, if it was made. */
    public void printNotice() {
        if (chosen) {
            System.err.println(
                    "note: with --direct, each source sees this node's id, its IP address and what it fetches, and the network sees who talks to whom");
        }
    }
}
