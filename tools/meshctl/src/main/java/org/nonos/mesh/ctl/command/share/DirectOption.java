package org.nonos.mesh.ctl.command.share;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The choice between circuits and a direct transfer. */
final class DirectOption {

    @Option(
            names = "--direct",
            negatable = true,
            description =
                    "skip the relays: faster and still encrypted, but the mirror sees your node and IP address (default: see mesh mirror direct)")
    @Nullable
    Boolean chosen;
}
