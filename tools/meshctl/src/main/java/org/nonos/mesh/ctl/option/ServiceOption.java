package org.nonos.mesh.ctl.option;

import picocli.CommandLine.Option;

/** This option lets {@code init} and {@code join} start the node too. */
public final class ServiceOption {
    @Option(
            names = "--service",
            description =
                    "Also start the node as a service. With sudo, this is the package's system service, and otherwise that of mesh service install.")
    public boolean given;
}
