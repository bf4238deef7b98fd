package org.nonos.mesh.ctl.command.node;

import java.util.Map;
import picocli.CommandLine.Option;

/** The options of {@code mesh up} for what carries links. */
final class OverlayOptions {

    @Option(
            names = "--overlay",
            paramLabel = "NETWORK",
            description = "Also connect to peers through a daemon that runs on this machine. Use tor or anyone.")
    String network = "";

    @Option(
            names = "--overlay-only",
            description = "Connect only through Tor or Anyone, so that peers never see this node's IP address."
                    + " This requires a new identity.")
    boolean only;

    @Option(
            names = "--bridge",
            paramLabel = "ADDRESS:PORT",
            description = "Run an obfs4 bridge at this address, and include it in invitations.")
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
