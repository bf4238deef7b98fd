package org.nonos.mesh.ctl.command.capsule;

import picocli.CommandLine.Option;

/** Holds the reader's consent to symbolic links that leave a capsule's folder. */
public final class OutsideLinksOption {
    public static final String NAME = "--allow-outside-links";

    @Option(
            names = NAME,
            description =
                    "Unpack a capsule although it has symbolic links that dangle or leave its folder, as a Python venv has."
                            + " Programs that follow such a link can reach your own files.")
    boolean allowed;

    public boolean isGiven() {
        return allowed;
    }
}
