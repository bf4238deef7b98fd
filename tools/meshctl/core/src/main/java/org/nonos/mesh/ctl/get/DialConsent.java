package org.nonos.mesh.ctl.get;

import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.run.FolderSettings;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.zone.DialPolicy;

/** Decides whether the addresses in a link are dialled, and remembers the user's yes for the rest of the command. */
public final class DialConsent {

    /** This is the consent that the user has given. A dial that the settings or a newcomer's default allow is no consent. */
    public enum Given {
        NOTHING,
        /** The user has agreed at some time, but {@code dial-links=never} still forbids the dial. */
        AGREED,
        /** The user has typed {@code --dial}, which overrides the setting. */
        TYPED
    }

    private Given given;
    private boolean dialled;

    public DialConsent() {
        this(Given.NOTHING);
    }

    public DialConsent(Given given) {
        this.given = given;
    }

    /**
     * @param member whether the user runs a node, and so may expect to read unseen; a newcomer has no other way, and is only told
     * @param what the addresses, and what a dial reveals
     * @throws CtlFailure with status 75
     */
    void require(FolderSettings settings, boolean member, String what) {
        DialPolicy policy = given == Given.TYPED
                ? DialPolicy.ALWAYS
                : settings.dialPolicy().orElse(member ? DialPolicy.ASK : DialPolicy.ALWAYS);
        if (policy == DialPolicy.ALWAYS || (policy == DialPolicy.ASK && given == Given.AGREED)) {
            System.err.println("dialling " + what);
            dialled = true;
        } else if (policy == DialPolicy.ASK && asks(what)) {
            given = Given.AGREED;
        } else {
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    "The link was not found through your node, and nothing was dialled. --dial dials " + what + ".");
        }
    }

    public Given given() {
        return given;
    }

    /** Whether only the settings or a newcomer's default have allowed a dial, so that a later one may be refused. */
    public boolean hasDialledUnasked() {
        return dialled && given == Given.NOTHING;
    }

    private static boolean asks(String what) {
        return Terminal.console()
                .map(console -> console.readLine(
                        "The link was not found through your node. mesh can dial %s.%nDial? [y/N] ", what))
                .filter(answer -> answer.strip().matches("(?i)y|yes"))
                .isPresent();
    }
}
