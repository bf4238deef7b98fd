package org.nonos.mesh.apps.sharing.zone.node;

import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;

/** Gives the tests of follows the parts of a virtual node from which signals are wired. */
public record VirtualNodeAccess(VirtualNode node) {

    public ZoneContext context() {
        return node.context;
    }

    public ZoneNetwork network() {
        return node.network;
    }

    public int requests() {
        return node.sent.size();
    }

    public void cutOff(boolean cut) {
        node.unlinked = cut;
        node.partition = cut ? 1 : 0;
    }
}
