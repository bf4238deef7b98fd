package org.nonos.mesh.ctl.command.network;

import org.nonos.mesh.admin.peer.InvitedJson;
import org.nonos.mesh.admin.peer.LinkJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.view.RealmText;

/** Waits for what comes of an invitation that the node has taken. */
public final class JoinOutcome {

    private static final long LOOK_MILLIS = 250;
    private static final int MOST_LOOKS = 240;

    /** A failure may be that of an earlier dial, or be followed by a try through both routers. */
    private static final int FAILED_LOOKS = 12;

    private JoinOutcome() {}

    /** @throws CtlFailure where no link comes about */
    public static void await(NodeClient client, InvitedJson invited) throws InterruptedException {
        await(client, invited.onionAddress(), "there is no link with that node yet; this node keeps trying.");
    }

    public static void await(NodeClient client, String peer, String otherwise) throws InterruptedException {
        int failed = 0;
        for (int look = 1; ; look++) {
            LinkJson link = client.send(PeerApi.link(peer));
            LinkJson.State state = link.knownState();
            if (state == LinkJson.State.LINKED) {
                System.err.println(link.sentence());
                return;
            }
            if (state == LinkJson.State.FAILED && ++failed == FAILED_LOOKS || look == MOST_LOOKS) {
                RealmText.refuseIfLockedOut(link);
                throw new CtlFailure(
                        ExitCode.FAILED, (otherwise + " " + link.sentence() + " " + link.remedy()).strip());
            }
            Thread.sleep(LOOK_MILLIS);
        }
    }
}
