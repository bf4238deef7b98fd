package org.nonos.mesh.ctl.command.share;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The choice between circuits and a direct transfer. */
final class DirectOption {

    @Option(
            names = "--direct",
            negatable = true,
            description = "Connect to the mirror without relays. This is faster and still encrypted, but the"
                    + " mirror sees your node and IP address. Use mesh mirror direct to set the default.")
    @Nullable
    Boolean chosen;

    /** The same choice for another command line. */
    List<String> arguments() {
        return chosen == null ? List.of() : List.of(chosen ? "--direct" : "--no-direct");
    }
}
