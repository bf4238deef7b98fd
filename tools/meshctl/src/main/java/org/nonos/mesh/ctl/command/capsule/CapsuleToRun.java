package org.nonos.mesh.ctl.command.capsule;

import org.nonos.mesh.ctl.client.NodeClient;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The capsule that a command sets going, and what the operator allows it. */
final class CapsuleToRun {
    @Parameters(index = "0", paramLabel = "CAPSULE", description = "the capsule's id; for start --follow, LABEL.ZONE")
    String capsule = "";

    @Option(
            names = "--allow",
            paramLabel = "WHAT",
            description = "clock, random or clock,random, for a capsule that asks for the real ones")
    String allowed = "";

    @Mixin
    RequireOption required = new RequireOption();

    /** Fetches the capsule if need be, and returns its id. */
    String fetch(NodeClient client) {
        return CapsuleFetch.unlisted(client, capsule, required);
    }
}
