package org.nonos.mesh.ctl.view;

import java.io.PrintStream;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.ctl.client.NodeClient;

/**
 * Recognises a publisher that has no mesh yet. Her first release precedes every follower, so a label that no other node has is no
 * failure there. Anywhere else, that label would leave followers on an older release.
 */
public final class LoneNode {
    private LoneNode() {}

    /**
     * Returns whether the node knows no other node, and none has ever had the zone. If so, it warns the user.
     *
     * @param lastsUntilMillis is the expiry of the last version that another node has had, or 0
     */
    public static boolean warnIfAlone(NodeClient client, long lastsUntilMillis, PrintStream err) {
        if (lastsUntilMillis != 0 || client.send(NodeApi.status()).peers() > 0) {
            return false;
        }
        err.println("warning: this node knows no other node yet, so nobody can fetch the label; keep the node running,"
                + " and it passes the label on when it gets its first peer");
        return true;
    }
}
