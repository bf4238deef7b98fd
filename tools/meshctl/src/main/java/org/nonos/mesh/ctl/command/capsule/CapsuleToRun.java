package org.nonos.mesh.ctl.command.capsule;

import org.nonos.mesh.ctl.client.NodeClient;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The capsule that a command sets going, and what the operator allows it. */
final class CapsuleToRun {
    @Parameters(
            index = "0",
            paramLabel = "CAPSULE",
            description = "The capsule's id. With start --follow, give a label as LABEL.ZONE instead.")
    String capsule = "";

    @Option(
            names = "--allow",
            paramLabel = "WHAT",
            description =
                    "With clock or random, give the program the real clock or real random numbers if it asks for them. With unconfined,"
                            + " run it without a proof although this system has no sandbox. Separate several with commas.")
    String allowed = "";

    @Mixin
    RequireOption required = new RequireOption();

    /** Fetches the capsule if need be, and returns its id. */
    String fetch(NodeClient client) {
        return CapsuleFetch.unlisted(client, capsule, required);
    }
}
