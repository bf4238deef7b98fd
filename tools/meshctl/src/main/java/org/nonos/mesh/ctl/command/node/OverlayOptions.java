package org.nonos.mesh.ctl.command.node;

import java.util.Map;
import picocli.CommandLine.Option;

/** The options of {@code mesh up} for what carries links. */
final class OverlayOptions {

    @Option(
            names = "--overlay",
            paramLabel = "NETWORK",
            description = "also link through the tor or anyone daemon that runs on this machine")
    String network = "";

    @Option(
            names = "--overlay-only",
            description = "use only the overlay, so that peers never see this node's address; needs a new identity")
    boolean only;

    @Option(
            names = "--bridge",
            paramLabel = "ADDRESS:PORT",
            description = "run an obfs4 bridge at this address, and include it in invitations")
    String bridge = "";

    /** Empty values for what was not given. */
    Map<String, String> settings() {
        return Map.of(
                "mesh.gateway.overlay.network",
                network,
                "mesh.gateway.overlay.only",
                only ? "true" : "",
                "mesh.gateway.overlay.bridge",
                bridge);
    }
}
