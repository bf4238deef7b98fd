package org.nonos.mesh.ctl.command.capsule;

import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import picocli.CommandLine.Option;

/** The option without which a follow keeps its requirement when its command is given again. */
public final class DropRequireOption {
    @Option(
            names = "--drop-require",
            description =
                    "Stop requiring a proof. Without this option, a follow keeps the --require that it was given before.")
    boolean drop;

    /** @throws CtlFailure if a requirement is given as well */
    public boolean isGiven(RequireOption required) {
        if (drop && required.isGiven()) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "give either --require or --drop-require; a new requirement replaces the old one by itself");
        }
        return drop;
    }
}
