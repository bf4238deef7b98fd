package org.nonos.mesh.ctl.get;

import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.run.FolderSettings;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.zone.DialPolicy;
import picocli.CommandLine.Option;

/** Decides whether the addresses in a link are dialled, and remembers a yes for the rest of the command. */
public final class DialConsent {

    @Option(
            names = "--dial",
            description =
                    "if your mesh lacks the link, dial its addresses without asking; its maker can see your IP address")
    boolean given;

    /**
     * @param member whether the user runs a node, and so may expect to read unseen; a newcomer has no other way, and is only told
     * @param what the addresses, and what a dial reveals
     * @throws CtlFailure with status 75
     */
    void require(FolderSettings settings, boolean member, String what) {
        DialPolicy policy =
                given ? DialPolicy.ALWAYS : settings.dialPolicy().orElse(member ? DialPolicy.ASK : DialPolicy.ALWAYS);
        if (policy == DialPolicy.ALWAYS) {
            System.err.println("dialling " + what);
        } else if (policy == DialPolicy.NEVER || !asks(what)) {
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    "The link was not found through your node, and nothing was dialled. --dial dials " + what + ".");
        }
        given = true;
    }

    public boolean isGiven() {
        return given;
    }

    private static boolean asks(String what) {
        return Terminal.console()
                .map(console -> console.readLine(
                        "The link was not found through your node. mesh can dial %s.%nDial? [y/N] ", what))
                .filter(answer -> answer.strip().matches("(?i)y|yes"))
                .isPresent();
    }
}
