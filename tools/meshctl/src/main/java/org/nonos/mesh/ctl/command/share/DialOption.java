package org.nonos.mesh.ctl.command.share;

import java.util.List;
import org.nonos.mesh.ctl.get.DialConsent;
import picocli.CommandLine.Option;

/** The user's consent to dial a link's addresses, on a command line and in a kept job. */
final class DialOption {

    @Option(
            names = "--dial",
            description = "If the link cannot be found in your mesh, connect to the addresses in it without"
                    + " asking. Whoever made the link can then see your IP address.")
    boolean dial;

    /** In a kept job, {@code --dial} alone says that the user has agreed when she was asked. */
    @Option(names = "--dial-typed", hidden = true)
    boolean typed;

    /** @param kept whether the options come from a job's file */
    DialConsent consent(boolean kept) {
        if (!dial) {
            return new DialConsent();
        }
        return new DialConsent(kept && !typed ? DialConsent.Given.AGREED : DialConsent.Given.TYPED);
    }

    /** Returns the options that give a kept job the same consent. */
    static List<String> arguments(DialConsent consent) {
        return switch (consent.given()) {
            case NOTHING -> List.of();
            case AGREED -> List.of("--dial");
            case TYPED -> List.of("--dial", "--dial-typed");
        };
    }
}
